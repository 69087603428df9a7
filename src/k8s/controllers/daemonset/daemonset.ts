/**
 * The DaemonSet controller: runs one Pod on every eligible node. Node affinity ties each Pod to its
 * node, so the scheduler binds it like any other Pod.
 */
import { keyOf } from '../../../api/object.ts';
import type { DaemonSet, Pod } from '../../../api/types.gen.ts';
import {
  defineController,
  enqueueOwner,
  enqueueSelf,
  nothingToDo,
  type Reason,
  type ReconcileResult,
  type ReconcileView,
  selectorMatches,
} from '../../client/index.ts';
import { claimObjects, setsThatSelect } from '../controller-ref-manager.ts';
import { claimRevisions } from '../history.ts';
import { controllerRefOf, isTerminating, orphanIndex } from '../owner.ts';
import { requeueAfter, statusWriteIfChanged } from '../results.ts';
import { Trackers } from '../trackers.ts';
import { coverageOf, daemonSetStatus } from './coverage.ts';
import { recordTemplate } from './history.ts';
import { daemonNodeIndex, NodeTracker, type OpenNodes } from './node-tracker.ts';
import { planRepairs } from './repairs.ts';
import { planReplacements } from './replacements.ts';

const ofDaemonSet = enqueueOwner('DaemonSet');
const trackers = new Trackers<NodeTracker>();

export const daemonSetController = defineController({
  name: 'daemonset-controller',
  workers: 2,
  watches: {
    DaemonSet: enqueueSelf,
    Pod: (pod, view) =>
      controllerRefOf(pod) === undefined ? setsFor(view, pod) : ofDaemonSet(pod),
    Node: (_, view) => view.of('DaemonSet').list().map(keyOf),
    ControllerRevision: ofDaemonSet,
  },
  indexes: {
    Pod: { orphans: orphanIndex, daemonNode: daemonNodeIndex },
    ControllerRevision: { orphans: orphanIndex },
  },
  reconcile,
});

const setsFor = (view: ReconcileView, pod: Pod): readonly string[] => {
  const sets = view.of('DaemonSet').inNamespace(pod.metadata.namespace ?? '');
  return setsThatSelect(sets, pod, ({ spec }) => selectorMatches(spec.selector));
};

function reconcile(view: ReconcileView, key: string): ReconcileResult {
  const set = view.get('DaemonSet', key);
  if (set === undefined) trackers.forget(view, key);
  if (set === undefined || isTerminating(set)) return nothingToDo;
  const revisions = claimRevisions(view, set, set.spec.selector);
  const history = recordTemplate(set, revisions.owned, view.release);
  const open = openNodes(view, set, history.hash);
  const pods = claimObjects(set, 'Pod', open.pods, selectorMatches(set.spec.selector));
  const coverage = coverageOf(set, history.hash, { ...open, pods: pods.owned }, view.nowMs);
  const repairs = planRepairs(view, coverage);
  const status = daemonSetStatus(coverage);
  const {
    numberReady: ready,
    numberAvailable: available,
    desiredNumberScheduled: desired,
  } = status;
  // No watch reports that minReadySeconds have passed. The status does not count a surging Pod.
  const minReadyMs = (set.spec.minReadySeconds ?? 0) * 1000;
  const isWaiting =
    minReadyMs > 0 &&
    (!available || available !== ready || (coverage.isSurging && pods.owned.some(coverage.isOld)));
  const because: Reason = ['{} of {} Pods of {} are ready', ready, desired, set.metadata.name];
  return {
    writes: [
      ...revisions.writes,
      ...history.writes,
      ...pods.writes,
      ...repairs.writes,
      ...planReplacements(coverage),
    ],
    events: repairs.events,
    finish: () => statusWriteIfChanged('DaemonSet', set, status, because),
    ...requeueAfter(...repairs.delaysMs, isWaiting ? minReadyMs : Infinity),
  };
}

/** Returns the nodes and Pods to look at: all of them if there is an orphan to adopt. */
function openNodes(view: ReconcileView, set: DaemonSet, hash: string): OpenNodes {
  const matches = selectorMatches(set.spec.selector);
  const orphans = view.of('Pod').byIndex('orphans', set.metadata.namespace ?? '');
  if (orphans.some(({ metadata }) => matches(metadata.labels))) {
    const pods = [...view.ownedBy(set, 'Pod'), ...orphans];
    return { nodes: view.of('Node').list(), pods, settled: 0 };
  }
  const basis = [set.metadata.uid, set.spec, hash];
  return trackers.of(view, keyOf(set), basis, () => new NodeTracker(view, set, hash)).update();
}
