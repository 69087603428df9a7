/**
 * Finds the component that acts in the current narration sentence, so that it can be highlighted.
 */
import { isLearnerUser } from '../lib/learner-user.ts';
import type { Activity, InCluster } from '../worker/protocol.ts';

/** Simulated ms for which an activity without a wait counts as current. */
const FRESH_MS = 3_000;

/** Returns a function that checks whether a component, or a Pod by its uid, acts in the newest sentence. `views` are the machines. */
export function activeComponentCheck(
  newest: Activity | undefined,
  now: number,
  views?: ReadonlyMap<
    string,
    InCluster & { readonly raft?: { readonly leases: readonly string[] } }
  >,
): (machine: string, component: string) => boolean {
  if (newest === undefined || now > Math.max(newest.at + FRESH_MS, newest.dueAt ?? 0)) {
    return () => false;
  }
  const { by, things } = newest;
  if (newest.program !== undefined) {
    const { pod = 'kubectl', machine: host } = newest.program;
    // The laptop is highlighted as a whole, under the name kubectl.
    return (machine, component) => machine === host && component === pod;
  }
  const own = /^system:node:(.+)/.exec(by)?.[1];
  // A component with several replicas: etcd, or a scheduler that becomes the leader.
  if (/^(etcd|kube-)/.test(by)) {
    return (machine, component) => component === by && machine === things[0]?.name;
  }
  if (own === undefined) {
    const program = programOf(by);
    const { cluster } = newest;
    // Of several replicas, only the one that holds the Lease acts.
    const leader = [...(views ?? [])].find(([, { raft }]) => raft?.leases.includes(program))?.[0];
    return (machine, component) =>
      component === program &&
      (leader ?? machine) === machine &&
      (views?.get(machine)?.cluster ?? cluster) === cluster;
  }
  // The sentence may also cover the kubelets of other nodes.
  const machines = new Set([
    own,
    ...things.map(({ kind, name, node }) => node ?? (kind === 'Node' ? name : own)),
  ]);
  return (machine, component) => component === 'kubelet' && machines.has(machine);
}

/** Returns the program that acts as a user. All controllers run in kube-controller-manager. */
function programOf(user: string): string {
  if (isLearnerUser(user)) return 'kubectl';
  if (user === 'system:kube-scheduler') return 'kube-scheduler';
  const own = /\b(cloud-controller-manager|cluster-autoscaler)$/.exec(user)?.[1];
  if (own !== undefined) return own;
  if (user.endsWith(':flannel')) return 'flanneld';
  if (/:(calico-[\w-]+|kube-dns-autoscaler)$/.test(user)) return '';
  return user.startsWith('system:serviceaccount:kube-system:') ? 'kube-controller-manager' : '';
}
