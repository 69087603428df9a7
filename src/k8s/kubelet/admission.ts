/**
 * Decides whether a node admits a Pod that was bound to it. Upstream:
 * pkg/kubelet/lifecycle/predicate.go, pkg/kubelet/sysctl/{allowlist,safe_sysctls}.go.
 *
 * Simplified (Nodes): When the kubelet rejects a Pod for several reasons, it reports only the
 * first.
 */
import { amountOf, isPodActive, podRequests } from '../../api/kinds/pod/queries.ts';
import type { Node, Pod } from '../../api/types.gen.ts';
import {
  hostPortsOf,
  hostPortsConflict,
  matchesRequiredAffinity,
  untoleratedTaint,
} from '../client/placement.ts';
import type { Eviction } from './pod-worker.ts';
import { extendedResources } from './node-status.ts';

/** The sysctls that affect only the Pod that sets them. */
const safeSysctls = new Set(
  (
    'kernel.shm_rmid_forced net.ipv4.ip_local_port_range net.ipv4.tcp_syncookies ' +
    'net.ipv4.ping_group_range net.ipv4.ip_unprivileged_port_start ' +
    'net.ipv4.ip_local_reserved_ports net.ipv4.tcp_keepalive_time net.ipv4.tcp_fin_timeout ' +
    'net.ipv4.tcp_keepalive_intvl net.ipv4.tcp_keepalive_probes net.ipv4.tcp_rmem net.ipv4.tcp_wmem'
  ).split(' '),
);

/**
 * Returns why a Pod's sysctls are forbidden, or undefined.
 * @param allowed the kubelet's allowedUnsafeSysctls: names, or prefixes with a final `*`.
 */
export function sysctlProblem({ spec }: Pod, allowed: readonly string[]): Eviction | undefined {
  for (const sysctl of spec.securityContext?.sysctls ?? []) {
    const name = sysctl.name.replaceAll('/', '.');
    const matches = (pattern: string) =>
      pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : pattern === name;
    if (safeSysctls.has(name) || allowed.some(matches)) continue;
    return {
      reason: 'SysctlForbidden',
      message: `forbidden sysctl: "${sysctl.name}" not allowlisted`,
    };
  }
  return undefined;
}

/**
 * Returns why the node rejects a Pod, or undefined.
 * @param others the Pods already on the node.
 */
export function admissionProblem(
  pod: Pod,
  others: readonly Pod[],
  allocatable: Readonly<Record<string, number>>,
  node: Node,
): Eviction | undefined {
  if ((pod.spec.os?.name ?? 'linux') !== 'linux') {
    const message = "Failed to admit pod as the OS field doesn't match node OS";
    return { reason: 'PodOSNotSupported', message };
  }
  const active = others.filter(isPodActive);
  const amounts = { ...allocatable };
  for (const [name, amount] of Object.entries(extendedResources(node.status?.allocatable)))
    amounts[name] = amountOf(name, amount);
  return checkResources(pod, active, amounts) ?? checkPredicates(pod, active, node);
}

function checkResources(
  pod: Pod,
  others: readonly Pod[],
  allocatable: Readonly<Record<string, number>>,
): Eviction | undefined {
  const requests: Readonly<Record<string, number>> = { pods: 1, ...podRequests(pod) };
  for (const name of ['pods', 'cpu', 'memory', ...Object.keys(requests)]) {
    const requested = requests[name] ?? 0;
    if (requested === 0) continue;
    let used = 0;
    for (const other of others) used += name === 'pods' ? 1 : (podRequests(other)[name] ?? 0);
    const capacity = allocatable[name] ?? 0;
    if (used + requested > capacity) {
      return {
        reason: `OutOf${name}`,
        message:
          `Node didn't have enough resource: ${name}, requested: ${requested}, ` +
          `used: ${used}, capacity: ${capacity}`,
      };
    }
  }
  return undefined;
}

/**
 * Repeats the scheduler's checks, in case the Pod set `nodeName` itself or the node has changed.
 */
function checkPredicates(pod: Pod, others: readonly Pod[], node: Node): Eviction | undefined {
  const fail = (reason: string, detail: string): Eviction => ({
    reason,
    message: `Predicate ${reason} failed: node(s) ${detail}`,
  });
  if (!matchesRequiredAffinity(pod.spec, node)) {
    return fail('NodeAffinity', "didn't match Pod's node affinity/selector");
  }
  const ports = hostPortsOf(pod);
  const used = ports.length === 0 ? [] : others.flatMap(hostPortsOf);
  if (ports.some((port) => used.some((other) => hostPortsConflict(port, other)))) {
    return fail('NodePorts', "didn't have free ports for the requested pod ports");
  }
  const isStatic = pod.metadata.annotations?.['kubernetes.io/config.source'] === 'file';
  const taint = untoleratedTaint(node.spec?.taints, pod.spec.tolerations, ['NoExecute']);
  return taint === undefined || isStatic
    ? undefined
    : fail('TaintToleration', "had taints that the pod didn't tolerate");
}
