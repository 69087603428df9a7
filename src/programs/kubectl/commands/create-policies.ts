/** `kubectl create namespace`, `quota`, `priorityclass`, `poddisruptionbudget`, `ingress`. */
import type { Json, JsonObject } from '../../../lib/json.ts';
import { parseToLabelSelector } from '../../../api/selectors.ts';
import { command } from '../command.ts';
import { cmdError } from '../errors.ts';
import {
  builtInResource,
  createAndPrint,
  explicitNamespace,
  intOrString,
  metadata,
  buildObject,
  readResources,
} from '../generate.ts';
import { createHelp } from '../help/create.ts';
import { nameFromArgs } from '../pairs.ts';

const { children } = createHelp;
const namespaces = builtInResource('v1', 'Namespace', 'namespaces', false);
const quotas = builtInResource('v1', 'ResourceQuota', 'resourcequotas');
const priorityClasses = builtInResource(
  'scheduling.k8s.io/v1',
  'PriorityClass',
  'priorityclasses',
  false,
);
const budgets = builtInResource('policy/v1', 'PodDisruptionBudget', 'poddisruptionbudgets');
const ingresses = builtInResource('networking.k8s.io/v1', 'Ingress', 'ingresses');

export const createNamespace = command(children.namespace, function* (context, { args }, flags) {
  const name = nameFromArgs(args, 'create namespace');
  yield* createAndPrint(context, {
    resource: namespaces,
    help: children.namespace,
    flags,
    object: buildObject(namespaces, { metadata: metadata(name), spec: {}, status: {} }),
  });
});

export const createQuota = command(children.quota, function* (context, { args }, flags) {
  const name = nameFromArgs(args, 'create quota');
  const hard = readResources(flags.hard);
  const scopes = flags.scopes === '' ? [] : flags.scopes.split(',');
  yield* createAndPrint(context, {
    resource: quotas,
    help: children.quota,
    flags,
    object: buildObject(quotas, {
      metadata: metadata(name, explicitNamespace(context)),
      spec: { ...(hard === undefined ? {} : { hard }), ...(scopes.length === 0 ? {} : { scopes }) },
      status: {},
    }),
  });
});

export const createPriorityClass = command(
  children.priorityclass,
  function* (context, { args }, flags) {
    const name = nameFromArgs(args, 'create priorityclass');
    yield* createAndPrint(context, {
      resource: priorityClasses,
      help: children.priorityclass,
      flags,
      object: buildObject(priorityClasses, {
        metadata: metadata(name),
        value: flags.value,
        ...(flags['global-default'] ? { globalDefault: true } : {}),
        ...(flags.description === '' ? {} : { description: flags.description }),
        preemptionPolicy: flags['preemption-policy'],
      }),
    });
  },
);

export const createPdb = command(
  children.poddisruptionbudget,
  function* (context, { args }, flags) {
    const name = nameFromArgs(args, 'create poddisruptionbudget');
    const [minAvailable, maxUnavailable] = [flags['min-available'], flags['max-unavailable']];
    if (flags.selector === '') throw cmdError('a selector must be specified');
    if (minAvailable === '' && maxUnavailable === '') {
      throw cmdError('one of min-available or max-unavailable must be specified');
    }
    if (minAvailable !== '' && maxUnavailable !== '') {
      throw cmdError('min-available and max-unavailable cannot be both specified');
    }
    for (const [flag, value] of [
      ['min-available', minAvailable],
      ['max-unavailable', maxUnavailable],
    ]) {
      if (value !== '' && !/^\d+%?$/.test(value ?? ''))
        throw cmdError(`invalid format specified for ${flag}`);
    }
    yield* createAndPrint(context, {
      resource: budgets,
      help: children.poddisruptionbudget,
      flags,
      object: buildObject(budgets, {
        metadata: metadata(name, explicitNamespace(context)),
        spec: {
          ...(minAvailable === '' ? {} : { minAvailable: intOrString(minAvailable) }),
          selector: parseToLabelSelector(flags.selector) as JsonObject,
          ...(maxUnavailable === '' ? {} : { maxUnavailable: intOrString(maxUnavailable) }),
        },
        status: { disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 },
      }),
    });
  },
);

export const createIngress = command(children.ingress, function* (context, { args }, flags) {
  const name = nameFromArgs(args, 'create ingress');
  if (flags.rule.length === 0 && flags['default-backend'] === '') {
    throw cmdError(
      'not enough information provided: every ingress has to either specify a ' +
        'default-backend (which catches all traffic) or a list of rules (which catch specific paths)',
    );
  }
  const hosts = new Map<string, Json[]>();
  const tls = new Map<string, string>();
  for (const rule of flags.rule) addRule(rule, hosts, tls);
  const annotations = Object.fromEntries(
    flags.annotation.map((text) => {
      const at = text.indexOf('=');
      if (at < 0)
        throw cmdError(`annotation ${text} is invalid and should be in format key=[value]`);
      return [text.slice(0, at), text.slice(at + 1)];
    }),
  );
  if (flags['default-backend'] !== '' && flags['default-backend'].split(':').length !== 2) {
    throw cmdError('default-backend should be in format servicename:serviceport');
  }
  yield* createAndPrint(context, {
    resource: ingresses,
    help: children.ingress,
    flags,
    object: buildObject(ingresses, {
      metadata: metadata(name, { ...explicitNamespace(context), annotations }),
      spec: {
        ...(flags.class === '' ? {} : { ingressClassName: flags.class }),
        ...(flags['default-backend'] === ''
          ? {}
          : { defaultBackend: backend(flags['default-backend']) }),
        ...(tls.size === 0
          ? {}
          : {
              tls: [...tls].map(([host, secretName]) => ({
                hosts: [host],
                ...(secretName === '' ? {} : { secretName }),
              })),
            }),
        ...(hosts.size === 0
          ? {}
          : {
              rules: [...hosts].map(([host, paths]) => ({
                ...(host === '' ? {} : { host }),
                http: { paths },
              })),
            }),
      },
      status: { loadBalancer: {} },
    }),
  });
});

/** Parses a backend: `svc:80` or `svc:http`. */
function backend(text: string): JsonObject {
  const [name = '', port = ''] = text.split(':');
  return {
    service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } },
  };
}

/** Parses and adds a rule such as `foo.com/bar*=svc:80,tls=secret`. */
function addRule(rule: string, hosts: Map<string, Json[]>, tls: Map<string, string>): void {
  const parts = /^([\w*.-]*)(\/.*)=([\w-]+:[\w-]+)(?:,tls=?([\w-]+)?)?/.exec(rule);
  if (parts === null) {
    throw cmdError(
      `rule ${rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`,
    );
  }
  const [, host = '', path = '', service = '', secret] = parts;
  const isPrefix = path.endsWith('*');
  const item = {
    path: isPrefix ? path.slice(0, -1) : path,
    pathType: isPrefix ? 'Prefix' : 'Exact',
    backend: backend(service),
  };
  hosts.set(host, [...(hosts.get(host) ?? []), item]);
  const hasTls = rule.split(',').length === 2;
  if (hasTls && !tls.has(host)) tls.set(host, secret ?? '');
}
