/** Reads the pool's nodes: those that exist, those that are on their way, and those that were just deleted. */
import type { NodeReport } from '../../../../api/autoscaler-report.ts';
import {
  type NodePool,
  nodePools,
  type PoolMachine,
  type PoolMachinePhase,
} from '../../../../api/node-pool.ts';
import type { Node } from '../../../../api/types.gen.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { notReadyOf } from '../../../observer/machine-view.ts';
import type { FormContext } from '../../form.ts';
import { type NodeFacts, readNodes } from '../placement/node-facts.ts';

export interface PoolNode {
  readonly name: string;
  readonly zone: string;
  readonly phase: PoolMachinePhase | 'Gone';
  readonly revision: number | undefined;
  /** Undefined unless its machine exists. */
  readonly state: NodeFacts | undefined;
  readonly report: NodeReport | undefined;
  readonly isCordoned: boolean;
  readonly isOutOfService: boolean;
  /** When it lost its power, also if that was before the picture's changes. */
  readonly offSince: Ms | undefined;
  readonly requestedAt: Ms | undefined;
  readonly readyAt: Ms | undefined;
  readonly unneededAt: Ms | undefined;
  readonly cordonedAt: Ms | undefined;
  readonly taintedAt: Ms | undefined;
  readonly removedAt: Ms | undefined;
}

interface Version<T> {
  readonly at: Ms;
  readonly now: T;
  readonly before: T | undefined;
}

/** Returns the writes that made a condition true. */
const risesOf = <T>(
  versions: readonly Version<T>[],
  holds: (object: T | undefined) => unknown,
): Ms[] => versions.flatMap(({ at, now, before }) => (holds(now) && !holds(before) ? at : []));

const hasTaint = (node: Node | undefined, wanted: string): boolean =>
  node?.spec?.taints?.some(({ key }) => key === wanted) === true;
/** The autoscaler keeps Pods away with a taint of its own. */
const isCordoned = (node: Node | undefined): boolean =>
  node?.spec?.unschedulable === true || hasTaint(node, 'ToBeDeletedByClusterAutoscaler');
const isOutOfService = (node: Node | undefined): boolean =>
  hasTaint(node, 'node.kubernetes.io/out-of-service');
const isReady = (node: Node | undefined): boolean =>
  node?.status?.conditions !== undefined && notReadyOf(node) === undefined;

/** Returns the oldest first. Names are used again, so they say nothing about age. */
export function readPoolNodes(context: FormContext): PoolNode[] {
  const { observer, changes } = context;
  const pool = observer.provider?.pool;
  const states = readNodes(context);
  const versionsOf = <T>(kind: string): Version<T>[] =>
    changes
      .ofType('write')
      .filter(({ record }) => record.object.kind === kind)
      .map(({ at, record, previous }) => ({ at, now: record.object as T, before: previous as T }));
  const [pools, nodes] = [versionsOf<NodePool>(nodePools.kind), versionsOf<Node>('Node')];
  const switches = observer.changeLog.since(0).ofType('power');

  const found = observer.definition.machines.flatMap(({ name, zone }): PoolNode | [] => {
    const memberOf = (version: NodePool | undefined): PoolMachine | undefined =>
      version?.status?.machines?.find((each) => each.name === name);
    const reportOf = (version: NodePool | undefined): NodeReport | undefined =>
      version?.status?.autoscaler?.nodes.find((each) => each.name === name);
    const [state, member] = [states.find((each) => each.name === name), memberOf(pool)];
    const instance = changes.ofType('instance').findLast(({ record }) => record.machine === name);
    const isThere = state !== undefined || member?.phase === 'Creating';
    if (zone === undefined || (!isThere && instance === undefined)) return [];
    const requestedAt = risesOf(pools, (each) => memberOf(each)?.phase === 'Creating').at(-1);
    // An earlier machine may have had its name.
    const own = nodes.filter(
      ({ at, now }) => now.metadata.name === name && at >= (requestedAt ?? 0),
    );
    const node = state?.node ?? own.at(-1)?.now;
    const report = reportOf(pool);
    const isUnneeded = (each: NodePool | undefined): boolean =>
      /^(Unneeded|Removing)$/.test(reportOf(each)?.verdict ?? '');
    const isLeaving = !isThere || isUnneeded(pool) || member?.phase !== 'Running';
    return {
      ...{ name, zone, state, report, requestedAt },
      phase: isThere ? (member?.phase ?? 'Running') : 'Gone',
      revision: (member ?? pools.map(({ before }) => memberOf(before)).findLast(Boolean))?.revision,
      isCordoned: isCordoned(node),
      isOutOfService: isOutOfService(node),
      offSince:
        state?.fault === 'poweredOff'
          ? switches.findLast(({ record }) => record.machine === name)?.at
          : undefined,
      readyAt: requestedAt === undefined ? undefined : risesOf(own, isReady)[0],
      unneededAt: isLeaving ? risesOf(pools, isUnneeded).at(-1) : undefined,
      cordonedAt: isCordoned(node) ? risesOf(own, isCordoned).at(-1) : undefined,
      taintedAt: isOutOfService(node) ? risesOf(own, isOutOfService).at(-1) : undefined,
      removedAt: isThere ? undefined : instance?.at,
    };
  });
  const creations = observer.changeLog.since(0).ofType('instance');
  const createdAt = ({ name, phase }: PoolNode): Ms =>
    phase === 'Creating'
      ? context.world.now
      : (creations.findLast(({ record }) => record.machine === name && record.exists)?.at ?? 0);
  return found.toSorted((a, b) => createdAt(a) - createdAt(b));
}
