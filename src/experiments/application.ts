/** Prepares a copy of the cluster for experiments, and finds the application in it. */
import type { Node } from '../api/types.gen.ts';
import { parseReference } from '../host/runtime/reference.ts';
import { publishedOf } from '../host/runtime/published.ts';
import { descriptionPrefix } from '../host/runtime/stand-ins.ts';
import { type Ms, minute, second } from '../kernel/index.ts';
import { isHealthy } from '../lesson/review/objects.ts';
import type { Assumptions } from '../lib/assumptions.ts';
import { type Obstacle, testLimits } from '../lib/experiments/report.ts';
import type { VisitorTarget } from '../lib/traffic/visitors.ts';
import { assumptionsOf } from '../trace/assumptions.ts';
import type { ClusterCopy } from './cluster-copy.ts';
import { pipeJson } from './commands.ts';
import { type Entry, findEntries } from './entries.ts';
import {
  type DataDirectory,
  findDataDirectories,
  hasOwnData,
  writeTestFile,
} from './stored-data.ts';
import { findWorkloads, type Workload } from './workloads.ts';
import type { Work } from '../lib/work.ts';

/** The start-up time of a stand-in that has none. No real program listens at once. */
export const assumedStartSeconds = 5;
/** Allows for a new node, a pull and a start. */
const minStallMs: Ms = 90 * second;
const maxWaitMs: Ms = 20 * minute;

export interface Application {
  readonly copy: ClusterCopy;
  readonly workloads: readonly Workload[];
  readonly leftOut: Obstacle['subjects'];
  readonly entries: readonly Entry[];
  /** The directories whose data must outlive a Pod, and can be tested. */
  readonly data: ReadonlyMap<Workload, readonly DataDirectory[]>;
  /** The workloads whose replicas would each have their own data. */
  readonly stateful: ReadonlySet<Workload>;
  /** The assumptions of each workload's stand-ins before the test. */
  readonly startingAssumptions: ReadonlyMap<Workload, readonly Assumptions[]>;
  /** The images that start in `assumedStartSeconds` only because the test has said so. */
  readonly givenStartTime: ReadonlySet<string>;
  /** The nodes that are ready, and take new Pods. */
  readonly nodes: readonly Node[];
}

/** Returns the longest time for which these workloads' Pods may show no change while they start or stop. */
function stallMsOf({ cluster }: ClusterCopy, workloads: readonly Workload[]): Ms {
  const times = workloads.flatMap(({ spec, object, pods }) => {
    const { minReadySeconds = 0 } = (object as { spec?: { minReadySeconds?: number } }).spec ?? {};
    const delays = spec.containers
      .flatMap(({ startupProbe, readinessProbe }) => [startupProbe, readinessProbe])
      .map((probe) => (probe?.initialDelaySeconds ?? 0) + (probe?.periodSeconds ?? 0));
    const starts = pods.flatMap((pod) => assumptionsOf(cluster, pod)).map((each) => each.startMs);
    return [
      (minReadySeconds + Math.max(...delays)) * second + Math.max(0, ...starts),
      ((spec.terminationGracePeriodSeconds ?? 0) - 60) * second,
    ];
  });
  return minStallMs + Math.max(0, ...times);
}

/** Waits for a condition for as long as these workloads' Pods change. Returns whether it was met. */
export function* waitWhileChanging(
  copy: ClusterCopy,
  workloads: readonly Workload[],
  condition = (): boolean => workloads.every((each) => each.isSettled),
): Work<boolean> {
  const stallMs = stallMsOf(copy, workloads);
  const seen = new Set<string>();
  let changedAt = copy.now;
  yield* copy.user.waitUntil(() => {
    // A container in a crash loop returns to a state that it has had before.
    for (const { metadata, spec, status } of workloads.flatMap(({ pods }) => pods)) {
      const ready = status?.conditions?.filter((each) => each.status === 'True').length;
      const state = `${metadata.uid} ${spec.nodeName} ${ready} ${'deletionTimestamp' in metadata}`;
      if (!seen.has(state)) changedAt = copy.now;
      seen.add(state);
    }
    return condition() || copy.now - changedAt >= stallMs;
  }, maxWaitMs);
  return condition();
}

const obstacle = (reason: Obstacle['reason'], subjects: Obstacle['subjects'] = []): Obstacle => ({
  reason,
  subjects,
});

export function* findApplication(
  copy: ClusterCopy,
  targets: readonly VisitorTarget[] | undefined,
): Work<Application | Obstacle> {
  const { cluster } = copy;
  if (cluster.hasSeveral) return obstacle('several-clusters');
  if (cluster.of('Node').size === 0 || !(yield* copy.run('kubectl get nodes')))
    return obstacle('no-cluster');
  const created = findWorkloads(copy);
  const podCount = created.reduce((sum, { replicas }) => sum + replicas, 0);
  if (created.length === 0) return obstacle('no-workloads');
  if (created.length > testLimits.workloads || podCount > testLimits.pods)
    return obstacle('too-large');
  yield* waitWhileChanging(copy, created);
  // An autoscaler may have changed the number of replicas meanwhile.
  const all = findWorkloads(copy);
  const workloads = all.filter((each) => each.isSettled);
  const unready = all
    .filter((each) => !workloads.includes(each))
    .map(({ name, problem }) => ({ object: name, message: problem }));
  if (workloads.length === 0) return obstacle('not-ready', unready);
  const startingAssumptions = new Map(
    workloads.map((each) => [each, servingAssumptionsOf(copy, each)]),
  );
  const givenStartTime = yield* assumeStartTimes(copy, [...startingAssumptions.values()].flat());
  yield* copy.user.wait(startMarginOf(copy, workloads));
  const { entries, failing } = yield* findEntries(copy, workloads, targets);
  if (entries.length === 0 && failing.length > 0)
    return obstacle('requests-fail', [...failing, ...unready]);
  const leftOut = [...unready, ...failing];
  const data = new Map<Workload, DataDirectory[]>();
  const stateful = new Set<Workload>();
  for (const workload of workloads) {
    const directories = findDataDirectories(copy, workload);
    const writable: DataDirectory[] = [];
    for (const each of directories.filter(({ isDisposable }) => !isDisposable)) {
      const message = yield* writeTestFile(copy, workload, each);
      if (message === undefined) writable.push(each);
      else if (!each.volume?.persistentVolumeClaim)
        leftOut.push({ object: workload.name, message });
    }
    data.set(workload, writable);
    if (hasOwnData(copy, workload, directories)) stateful.add(workload);
  }
  return {
    ...{ copy, workloads, leftOut, entries, data, stateful, startingAssumptions, givenStartTime },
    nodes: [...cluster.of<Node>('Node').values()]
      .filter((node) => isHealthy(node) && node.spec.unschedulable !== true)
      .toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1)),
  };
}

/** Returns the time after which a Pod that is ready without a probe also listens. */
export const startMarginOf = ({ cluster }: ClusterCopy, workloads: readonly Workload[]): Ms =>
  10 * second +
  Math.max(
    0,
    ...workloads.flatMap(({ pods }) =>
      pods.flatMap((pod) => assumptionsOf(cluster, pod).map(({ startMs }) => startMs)),
    ),
  );

/** Leaves out the init containers that have ended. */
function servingAssumptionsOf({ cluster }: ClusterCopy, { pods: [pod] }: Workload): Assumptions[] {
  return (pod ? assumptionsOf(cluster, pod) : []).filter(({ container }) =>
    pod?.spec.containers.some(({ name }) => name === container),
  );
}

/** Describes each stand-in that would start at once. Returns their images. */
function* assumeStartTimes(copy: ClusterCopy, all: readonly Assumptions[]): Work<Set<string>> {
  const [machine] = copy.world.machines.values();
  const published = machine && publishedOf(machine);
  const images = new Set(
    all
      .filter(({ startMs, described }) => startMs === 0 && !described.includes('startTime'))
      .map(({ image }) => image),
  );
  const repositories = new Set(
    [...images]
      .map(parseReference)
      .flatMap((each) => (typeof each === 'string' ? [] : each.repository)),
  );
  for (const repository of repositories) {
    const own = published?.get(descriptionPrefix + repository) as object | undefined;
    const description = {
      image: repository,
      base: 'stand-in',
      startTime: `${assumedStartSeconds}s`,
      ...own,
    };
    yield* copy.run(pipeJson(description, 'standin -f -'));
  }
  return images;
}
