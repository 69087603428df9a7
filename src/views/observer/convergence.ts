/** Detects whether the cluster is still converging. If so, playback speeds through idle time. */
import { isPodFinished, isPodReady, isPodTerminating } from '../../api/kinds/pod/queries.ts';
import type { ApiObject } from '../../api/object.ts';
import type { Node, Pod } from '../../api/types.gen.ts';
import { hollowHost } from '../../host/fleet/fleet.ts';
import type { WorldDefinition } from '../../world/definition.ts';
import type { HollowNodeObserver } from './hollow-nodes.ts';
import { type MachineFacts, machineOfNode, notReadyOf } from './machine-view.ts';
import { isOwner, ownerView } from './owner-view.ts';

/** Real ms between two checks. It only affects how fast idle time passes. */
const checkIntervalMs = 500;

/** The part of an observer's state that the check reads. */
interface ObservedState {
  readonly objects: ReadonlyMap<string, ApiObject>;
  readonly machines: ReadonlyMap<string, MachineFacts>;
  readonly hollow?: HollowNodeObserver | undefined;
  readonly definition?: Pick<WorldDefinition, 'clusters'>;
  forCluster?(name: string): ObservedState;
}

export class ConvergenceCheck {
  private checkedAt = -Infinity;
  private lastResult = true;

  isConverging(real: number, state: ObservedState): boolean {
    if (real - this.checkedAt <= checkIntervalMs) return this.lastResult;
    this.checkedAt = real;
    this.lastResult =
      state.definition?.clusters?.some(({ name, podSubnet }) =>
        (podSubnet ? isConverging : isPropagating)(state.forCluster?.(name) ?? state),
      ) ?? isConverging(state);
    return this.lastResult;
  }
}

/**
 * Whether a Pod is unready or terminating, a replica count is unmet, or a Node's Ready condition is
 * out of date. Pods on a lost node count only until they are evicted.
 */
function isConverging({ objects, machines, hollow }: ObservedState): boolean {
  if ([...machines.values()].some(isBusy)) return true;
  const all = [...objects.values()];
  const lost = new Set<string>();
  let lacksNetwork = false;
  for (const object of all) {
    if (object.kind !== 'Node') continue;
    const { name } = object.metadata;
    const isHollow = hollow?.has(name) === true;
    const machine = isHollow ? machines.get(hollowHost) : machineOfNode(object as Node, machines);
    const isReachable = isHollow
      ? hollow.isOn(name) && machine?.isOn === true && !machine.isCableCut
      : !isUnreachable(machine);
    // Waiting installs no Pod network, and tokens would expire while the learner reads about one.
    if (
      notReadyOf(object as Node)?.cause === 'network' &&
      !machine?.components.has('flanneld') &&
      !hasNetworkPod(all)
    ) {
      lacksNetwork = true;
      continue;
    }
    // The control plane has not yet noticed that the node is gone, or that it is back.
    if (isNodeReady(object as Node) !== isReachable) return true;
    if (!isReachable) lost.add(name);
  }
  return all.some((object) => {
    if (object.kind === 'Pod') {
      const pod = object as Pod;
      if (lacksNetwork && pod.spec?.nodeName === undefined) return false;
      return lost.has(pod.spec?.nodeName ?? '') ? awaitsEviction(pod) : isPodInTransition(pod);
    }
    if (lacksNetwork || !isOwner(object) || (object.kind === 'DaemonSet' && lost.size > 0))
      return false;
    const { wanted, actual, ready } = ownerView(object);
    return wanted !== actual || wanted !== ready;
  });
}

/** Whether a workload in Karmada's control plane has a binding, but not yet its replicas. */
function isPropagating({ objects }: ObservedState): boolean {
  return [...objects.values()].some(({ kind, metadata }) => {
    const template = objects.get(metadata.ownerReferences?.[0]?.uid ?? '');
    if (kind !== 'ResourceBinding' || template === undefined || !isOwner(template)) return false;
    const { wanted, ready } = ownerView(template);
    return ready < wanted;
  });
}

/**
 * Whether the learner is waiting for a slow command. In preflight kubeadm may only be prompting.
 */
const isBusy = ({ kubeadm, system }: MachineFacts): boolean =>
  (kubeadm?.state === 'running' &&
    (kubeadm.current !== 'preflight' || kubeadm.awaited !== undefined)) ||
  system.downloads.size > 0;

/** Whether a Pod on a lost node will still be evicted, when its toleration expires. */
const awaitsEviction = (pod: Pod): boolean =>
  !isPodTerminating(pod) &&
  pod.spec?.tolerations?.some(({ tolerationSeconds }) => tolerationSeconds !== undefined) === true;

const isPodInTransition = (pod: Pod): boolean =>
  isPodTerminating(pod) || (!isPodFinished(pod) && !isPodReady(pod));

const isNodeReady = ({ status }: Node): boolean =>
  status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') === true;

const isUnreachable = (machine: MachineFacts | undefined): boolean =>
  machine?.isCableCut === true || machine?.components.get('kubelet')?.isRunning !== true;

const hasNetworkPod = (all: readonly ApiObject[]): boolean =>
  all.some(
    ({ kind, metadata }) =>
      kind === 'Pod' && /^(calico-node|kindnet)$/.test(metadata.labels?.['k8s-app'] ?? ''),
  );
