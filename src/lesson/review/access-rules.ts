/** The side effects on access: traffic that NetworkPolicies newly allow, and permissions. */
import type { ApiObject } from '../../api/object.ts';
import type { ClusterState } from '../../trace/cluster-state.ts';
import { workloadKinds } from '../goals/functions/access/peers.ts';
import { addedPermissions } from '../goals/functions/access/permission-sets.ts';
import { allPorts, includes, parsePort, type Ranges } from '../goals/functions/access/ranges.ts';
import { TrafficComparison } from '../goals/functions/access/traffic-sets.ts';
import type { SideEffect } from './review.ts';

/** An object in its cluster. */
export interface Version {
  readonly object: ApiObject;
  readonly state: ClusterState;
}

const portList = / on ([\dA-Z/,-]+)$/;
const peerOf = (line: string): string => line.replace(portList, '');
const portsOf = (line: string): Ranges =>
  portList.exec(line)?.[1]?.split(',').map(parsePort) ?? allPorts;

/** Returns lines such as `ingress: any` for a workload that was isolated. */
export function newTraffic(before: Version, after: Version): string[] {
  const { kind, metadata } = before.object;
  const { namespace = '' } = metadata;
  const policies = [...before.state.of('NetworkPolicy').values()];
  if (!workloadKinds.some((each) => each === kind)) return [];
  if (!policies.some((policy) => policy.metadata.namespace === namespace)) return [];
  return (['Ingress', 'Egress'] as const).flatMap((side) => {
    const [earlier = [], now = []] = [before, after].map(({ object, state }) =>
      new TrafficComparison(
        { now: state, start: state },
        { kind, name: object.metadata.name, namespace },
        side,
        [],
      ).extra(),
    );
    if (earlier.includes('any')) return [];
    const isNew = (line: string): boolean => {
      const covering = earlier.filter((each) => ['any', peerOf(line)].includes(peerOf(each)));
      return !includes(covering.flatMap(portsOf), portsOf(line));
    };
    return now.filter(isNew).map((line) => `${side.toLowerCase()}: ${line}`);
  });
}

/** Returns the permissions that subjects have in `more`, but not in `less`. */
export const permissionEffects = (
  rule: SideEffect['rule'],
  more: ClusterState,
  less: ClusterState,
): SideEffect[] =>
  addedPermissions(more, less, []).map((line) => {
    const [subject = '', detail = ''] = line.split(/: (.*)/);
    return { rule, subject, detail };
  });
