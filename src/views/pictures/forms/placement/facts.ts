/** Collects what the form draws: nodes, Pods, a Service's endpoints, and the laptop's last request. */
import type { ApiObject } from '../../../../api/object.ts';
import type { EndpointSlice, Pod, Service } from '../../../../api/types.gen.ts';
import type { ApiReport } from '../../../../k8s/apiserver/active-request.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { hasChanged } from '../../../../trace/command-history.ts';
import { isSystemNamespace } from '../../../machine-views.ts';
import type { PageView } from '../../../queries/browser-view.ts';
import type { FormContext } from '../../form.ts';
import { refusedEvictions } from './budget.ts';
import { type NodeFacts, readGraceMs, readNodes } from './node-facts.ts';
import { type PlacedPod, readPods } from './pod-facts.ts';

export interface CommandFacts {
  readonly at: Ms;
  /** The first words after `kubectl`. */
  readonly words: readonly string[];
  /** Set if the answer is a list of objects. */
  readonly list: { readonly at: Ms; readonly resource: string } | undefined;
}

export interface ServiceFacts {
  readonly object: Service;
  /** The node of each ready endpoint. */
  readonly nodes: readonly string[];
  readonly countBefore: number;
  readonly changedAt: Ms | undefined;
  /** When each node lost its last endpoint. */
  readonly droppedAt: ReadonlyMap<string, Ms>;
}

export interface Facts {
  readonly context: FormContext;
  readonly nodes: readonly NodeFacts[];
  readonly pods: readonly PlacedPod[];
  readonly podsByMachine: ReadonlyMap<string, readonly PlacedPod[]>;
  /** The machines with any of the user's Pods, also those outside the subject. */
  readonly usedMachines: ReadonlySet<string>;
  readonly graceMs: number;
  readonly command: CommandFacts | undefined;
  readonly page: PageView | undefined;
  readonly service: ServiceFacts | undefined;
  /** When each Pod's eviction was first refused, by its name. */
  readonly refusals: ReadonlyMap<string, Ms>;
}

export function indexPods(pods: readonly PlacedPod[]): Pick<Facts, 'pods' | 'podsByMachine'> {
  const podsByMachine = new Map<string, PlacedPod[]>();
  for (const pod of pods) {
    if (!podsByMachine.has(pod.machine)) podsByMachine.set(pod.machine, []);
    podsByMachine.get(pod.machine)?.push(pod);
  }
  return { pods, podsByMachine };
}

export function readFacts(context: FormContext): Facts {
  const { observer, changes, path, fields } = context;
  const nodes = readNodes(context);
  // What happened to Pods before an unplanned failure, such as a rollout, is not its result.
  const failures = nodes.flatMap(({ failedAt, node }) =>
    node?.spec?.unschedulable ? [] : (failedAt ?? []),
  );
  const page = path === 'request' ? observer.paneView('browser')?.browser?.page : undefined;
  return {
    context,
    nodes,
    ...indexPods(
      readPods(
        context,
        failures.length > 0
          ? observer.changeLog.since(Math.min(...failures), observer.clusterName)
          : changes,
      ),
    ),
    usedMachines: new Set(
      [...observer.cluster.of<Pod>('Pod').values()]
        .filter(({ metadata }) => !isSystemNamespace(metadata.namespace ?? ''))
        .map((pod) => observer.machineOf(pod)),
    ),
    graceMs: readGraceMs(context),
    refusals: refusedEvictions(context),
    command: path === 'command' || path === 'start' ? readCommand(context) : undefined,
    page: page && page.at >= changes.start ? page : undefined,
    service: fields.has('endpoints') ? readService(context) : undefined,
  };
}

/** Reads the last kubectl command that changed something, or else the last that reached the cluster. */
function readCommand({ observer, changes }: FormContext): CommandFacts | undefined {
  const typed = observer.actions.commands.all.filter(({ at }) => at >= changes.start);
  const sent = typed.flatMap((command, index) => {
    const [program = '', ...words] = command.text.trim().split(/\s+/);
    if (!/^(kubectl|k)$/.test(program) || command.status) return [];
    const end = typed[index + 1]?.at ?? Infinity;
    const entry = observer.history.apiReports.findLast(({ at }) => at >= command.at && at < end);
    return entry ? { command, words, entry } : [];
  });
  const last = sent.findLast(({ command }) => hasChanged(command)) ?? sent.at(-1);
  if (last === undefined) return undefined;
  const { verb, resource } = (last.entry.record as unknown as ApiReport).attributes;
  return {
    at: last.command.at,
    words: last.words.slice(0, 2),
    list:
      verb === 'list' && last.words.includes('get') ? { at: last.entry.at, resource } : undefined,
  };
}

function readService({ objects, observer, changes }: FormContext): ServiceFacts | undefined {
  const object = objects.find((each): each is Service => each.kind === 'Service');
  if (object === undefined) return undefined;
  const slices = [...observer.cluster.of<EndpointSlice>('EndpointSlice').values()].filter(
    ({ metadata: { namespace, labels } }) =>
      namespace === object.metadata.namespace &&
      labels?.['kubernetes.io/service-name'] === object.metadata.name,
  );
  const nodesOf = (slice: ApiObject | undefined): string[] =>
    ((slice as EndpointSlice | undefined)?.endpoints ?? []).flatMap(
      ({ conditions, nodeName = '' }) => (conditions?.ready === false ? [] : nodeName),
    );
  const updates = slices
    .flatMap((slice) => changes.writesOf(slice))
    .map(({ at, record, previous }) => ({
      at,
      before: nodesOf(previous),
      after: nodesOf(record.object),
    }));
  return {
    object,
    nodes: slices.flatMap(nodesOf),
    countBefore: slices.flatMap((slice) => nodesOf(changes.before(slice))).length,
    changedAt: updates.findLast(({ before, after }) => before.join() !== after.join())?.at,
    droppedAt: new Map(
      updates.flatMap(({ at, before, after }) =>
        before.filter((node) => !after.includes(node)).map((node) => [node, at] as const),
      ),
    ),
  };
}
