/** `service inspect`. */
import { CommandError } from '../../../lib/command-error.ts';
import { formatGoDuration } from '../../../lib/go/duration.ts';
import type { JsonObject } from '../../../lib/json.ts';
import type { DockerCommand } from '../../docker/command.ts';
import { humanDuration } from '../../docker/format.ts';
import { findService, managerOf } from '../control-api.ts';
import { defaultUpdateConfig, monitorMs } from '../orchestrator.ts';
import type { Service, ServiceSpec, UpdateConfig, UpdateStatus } from '../store.ts';
import { inspectFlags, pinnedImage, printInspected, timeText } from './tables.ts';

function updateState({ isRollback, phase }: UpdateStatus): string {
  if (isRollback) return `rollback_${phase}`;
  return phase === 'started' ? 'updating' : phase;
}

const envOf = ({ template }: ServiceSpec): string[] =>
  Object.entries(template.env).map((pair) => pair.join('='));

const configJson = ({ parallelism, delayMs, failureAction }: UpdateConfig): JsonObject => ({
  Parallelism: parallelism,
  ...(delayMs > 0 && { Delay: delayMs * 1e6 }),
  FailureAction: failureAction,
  Monitor: monitorMs * 1e6,
  MaxFailureRatio: 0,
  Order: 'stop-first',
});

const portsJson = ({ template }: ServiceSpec): JsonObject => ({
  ...(template.ports.length > 0 && {
    Ports: template.ports.map(({ published, target }) => ({
      Protocol: 'tcp',
      TargetPort: target,
      PublishedPort: published,
      PublishMode: 'ingress',
    })),
  }),
});

function specJson(spec: ServiceSpec): JsonObject {
  const { template, constraints } = spec;
  return {
    Name: spec.name,
    Labels: {},
    TaskTemplate: {
      ContainerSpec: {
        Image: pinnedImage(template),
        ...(template.args.length > 0 && { Args: [...template.args] }),
        ...(envOf(spec).length > 0 && { Env: envOf(spec) }),
      },
      RestartPolicy: { Condition: 'any', Delay: 5e9, MaxAttempts: 0 },
      Placement: constraints.length > 0 ? { Constraints: [...constraints] } : {},
      ForceUpdate: template.forceUpdate,
      Runtime: 'container',
    },
    Mode: spec.mode === 'global' ? { Global: {} } : { Replicated: { Replicas: spec.replicas } },
    UpdateConfig: configJson(spec.updateConfig),
    RollbackConfig: configJson(defaultUpdateConfig),
    EndpointSpec: { Mode: 'vip', ...portsJson(spec) },
  };
}

const serviceJson = ({ id, spec, previousSpec, update, ...times }: Service): JsonObject => ({
  ID: id,
  CreatedAt: timeText(times.createdAt),
  UpdatedAt: timeText(times.updatedAt),
  Spec: specJson(spec),
  ...(previousSpec && { PreviousSpec: specJson(previousSpec) }),
  Endpoint: portsJson(spec),
  ...(update && {
    UpdateStatus: {
      State: updateState(update),
      StartedAt: timeText(update.startedAt),
      ...(update.completedAt !== undefined && { CompletedAt: timeText(update.completedAt) }),
      Message: update.message,
    },
  }),
});

const configLines = (kind: string, { parallelism, delayMs, failureAction }: UpdateConfig) => [
  `${kind}Config:`,
  ` Parallelism:\t${parallelism}`,
  delayMs > 0 && ` Delay:\t\t${formatGoDuration(delayMs)}`,
  ` On failure:\t${failureAction}`,
  ` Monitoring Period: ${formatGoDuration(monitorMs)}`,
  ' Max failure ratio: 0',
  ` ${`${kind} order:`.padEnd(19)}stop-first`,
];

function serviceText({ id, spec, update }: Service, now: number): string {
  const { template, constraints } = spec;
  const ago = (time: number) => `${humanDuration(now - time)} ago`;
  const lines = [
    `\nID:\t\t${id}`,
    `Name:\t\t${spec.name}`,
    `Service Mode:\t${spec.mode === 'global' ? 'Global' : `Replicated\n Replicas:\t${spec.replicas}`}`,
    update &&
      `UpdateStatus:\n State:\t\t${updateState(update)}\n Started:\t${ago(update.startedAt)}`,
    update?.completedAt !== undefined && ` Completed:\t${ago(update.completedAt)}`,
    update && ` Message:\t${update.message}`,
    'Placement:',
    constraints.length > 0 && ` Constraints:\t[${constraints.join(' ')}]`,
    ...configLines('Update', spec.updateConfig),
    ...configLines('Rollback', defaultUpdateConfig),
    `ContainerSpec:\n Image:\t\t${pinnedImage(template)}`,
    template.args.length > 0 && ` Args:\t\t${template.args.join(' ')}`,
    envOf(spec).length > 0 && ` Env:\t\t${envOf(spec).join(' ')}`,
    ' Init:\t\tfalse\nResources:\nEndpoint Mode:\tvip',
    template.ports.length > 0 && 'Ports:',
    ...template.ports.map(
      ({ published, target }) =>
        ` PublishedPort = ${published}\n  Protocol = tcp\n  TargetPort = ${target}\n  PublishMode = ingress`,
    ),
  ];
  return `${lines.filter(Boolean).join('\n')}\n\n`;
}

export const serviceInspect: DockerCommand = {
  names: ['service inspect'],
  usage: '[OPTIONS] SERVICE [SERVICE...]',
  summary: 'Print all details of services',
  flags: inspectFlags,
  argumentCount: [1, Infinity],
  run(context) {
    const { process, flags, engine, args } = context;
    if (flags.has('pretty') && flags.has('format'))
      throw new CommandError('--format is incompatible with human friendly format');
    const { store } = managerOf(engine);
    const services = args.map((name) => {
      const service = findService(store, name);
      if (service === undefined) throw new CommandError(`no such service: ${name}`);
      return service;
    });
    if (!flags.has('pretty')) return printInspected(context, services.map(serviceJson));
    for (const service of services) process.print(serviceText(service, process.site.clock));
  },
};
