/**
 * Validates a container's lifecycle hooks and probes.
 * The rules are those of pkg/apis/core/validation/validation.go.
 */
import { child, forbidden, invalid, required } from '../../field.ts';
import { isHttpHeaderName } from '../../names.ts';
import type {
  Container,
  ExecAction,
  GRPCAction,
  HTTPGetAction,
  Lifecycle,
  LifecycleHandler,
  PodSpec,
  Probe,
  SleepAction,
  TCPSocketAction,
} from '../../types.gen.ts';
import { fields, type PlainCheck, rule, shared } from '../rule-table.ts';
import {
  alternatives,
  format,
  invalidIf,
  nonEmpty,
  notNegative,
  oneOf,
  reject,
  validPort,
} from '../value-rules.ts';

type Handler = Probe & LifecycleHandler;
type Context = { readonly spec: PodSpec };

const headerName = format(isHttpHeaderName);

/** The actions of a handler. If it has several, the first one here counts. */
const actions = {
  exec: fields<ExecAction>({ command: nonEmpty() }),
  httpGet: fields<HTTPGetAction>({
    path: nonEmpty(),
    port: validPort,
    scheme: oneOf('HTTP', 'HTTPS'),
    'httpHeaders?': (errors, headers, path) =>
      headers.forEach(({ name }) => headerName(errors, name, path)),
  }),
  tcpSocket: fields<TCPSocketAction>({ port: validPort }),
  grpc: fields<GRPCAction>({ port: validPort }),
  sleep: fields<SleepAction>(),
};
const actionsOf = alternatives(Object.keys(actions) as (keyof typeof actions)[]);

const singleAction: PlainCheck<Handler> = (errors, handler, path) => {
  const [name, ...others] = actionsOf(handler);
  for (const other of others)
    errors.push(forbidden(child(path, other), 'may not specify more than 1 handler type'));
  if (name) actions[name](errors, handler[name] as never, child(path, name));
  else errors.push(required(path, 'must specify a handler type'));
};

const hook = fields<LifecycleHandler, Context>(singleAction, {
  'sleep?': rule(({ seconds }, path, _, { context }) => {
    const grace = context.spec.terminationGracePeriodSeconds ?? 0;
    return (
      (seconds < 0 || seconds > grace) &&
      invalid(
        path,
        seconds,
        `must be non-negative and less than terminationGracePeriodSeconds (${grace})`,
      )
    );
  }),
});

const anyProbe = shared<Probe>(
  fields<Probe>(singleAction, {
    'initialDelaySeconds?': notNegative,
    'timeoutSeconds?': notNegative,
    'periodSeconds?': notNegative,
    'successThreshold?': notNegative,
    'failureThreshold?': notNegative,
    'terminationGracePeriodSeconds?': invalidIf(
      (seconds) => seconds <= 0,
      'must be greater than 0',
    ),
  }),
);
const restartingProbe = fields<Probe>(anyProbe, {
  successThreshold: rule((count = 0, path) => count !== 1 && invalid(path, count, 'must be 1')),
});

export const hooksAndProbes = fields<Container, Context>({
  'lifecycle?': fields<Lifecycle, Context>({ postStart: hook, preStop: hook }),
  'livenessProbe?': restartingProbe,
  'readinessProbe?': fields<Probe>(anyProbe, {
    'terminationGracePeriodSeconds?': reject('must not be set for readinessProbes'),
  }),
  'startupProbe?': restartingProbe,
});
