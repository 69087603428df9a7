/** The notation for Pods, addresses and ports in goals, and the Pods that it stands for. */
import { matchesPairs } from '../../../../api/selectors.ts';
import type { Deployment, Pod } from '../../../../api/types.gen.ts';
import { parseCidr } from '../../../../host/net/address.ts';
import { ParseError } from '../../../../lib/parse-error.ts';
import type { ClusterState } from '../../../../trace/cluster-state.ts';
import type { LabelSet } from './label-examples.ts';
import { addressesOf, allAddresses, allPorts, parsePort, type Ranges } from './ranges.ts';
import { parseReference, type Reference, resolve } from './reference.ts';

/** A cluster now, and when the step began. */
export interface ClusterStates {
  readonly now: ClusterState;
  readonly start: ClusterState;
}

export const workloadKinds = ['Pod', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job'] as const;

export type PodsName = Reference | { readonly namespace: string; readonly labels: LabelSet };

/** Pods or addresses, with ports. */
export interface Traffic {
  /** The peer as it was written. */
  readonly text: string;
  readonly pods: PodsName | undefined;
  readonly addresses: Ranges;
  readonly ports: Ranges;
}

/** Parses `deployment/web in shop`, `app=web,tier=front in shop` or `pods in shop`. */
export function parsePods(text: string): PodsName {
  if (/^[^=]*\/[^=]*$/.test(text)) return parseReference(text, workloadKinds);
  const [, written = '', namespace = ''] = /^(\S+) in ([a-z\d-]+)$/.exec(text) ?? [];
  const pairs = written === 'pods' ? [] : written.split(',');
  if (!pairs.every((pair) => /^[\w./-]+=[\w.-]*$/.test(pair)))
    throw new ParseError('write "deployment/NAME", "KEY=VALUE" or "pods", and then "in NAMESPACE"');
  return {
    namespace,
    labels: Object.fromEntries(pairs.map((pair) => pair.split('='))) as LabelSet,
  };
}

/** Parses `PEER on PORTS`. A peer is Pods, `any`, or `10.0.0.0/8 except 10.1.0.0/16`. */
export function parseTraffic(whole: string): Traffic {
  const [text = '', written] = whole.split(/ on (?=\S+$)/);
  const ports = written?.split(',').map(parsePort) ?? allPorts;
  if (text === 'any') return { text, ports, pods: undefined, addresses: allAddresses };
  if (!/^\d+\./.test(text)) return { text, ports, pods: parsePods(text), addresses: [] };
  const [cidr = '', excepted] = text.split(/ except (.*)/);
  const except = excepted?.split(',') ?? [];
  const invalid = [cidr, ...except].find((one) => one.endsWith('/') || !parseCidr(one));
  if (invalid !== undefined) throw new ParseError(`invalid CIDR "${invalid}"`);
  return { text, ports, pods: undefined, addresses: addressesOf({ cidr, except }) };
}

export interface PodSet {
  readonly namespace: string;
  readonly labels: LabelSet;
  /** Whether its Pods may have any other labels too. */
  readonly isOpen: boolean;
  /** A Pod with exactly these labels, and with the containers that define its named ports. */
  readonly example: Pod;
  /** Returns whether a Pod of its namespace with these labels counts as one of the set. */
  readonly has: (labels: LabelSet) => boolean;
}

/** Finds a set of Pods. Other Pods are read from the start, so that test Pods change nothing. */
export function resolvePods({ now, start }: ClusterStates, name: PodsName): PodSet {
  const { namespace } = name;
  const podsIn = (state: ClusterState): Pod[] =>
    [...state.of<Pod>('Pod').values()].filter((pod) => pod.metadata.namespace === namespace);
  const setOf = (labels: LabelSet, spec: Pod['spec'] | undefined) => ({
    namespace,
    labels,
    example: { metadata: { namespace, labels }, spec } as Pod,
  });
  if ('labels' in name) {
    const has = (labels: LabelSet = {}): boolean => matchesPairs(name.labels, labels);
    const first = [start, now].flatMap(podsIn).find((pod) => has(pod.metadata.labels));
    return { ...setOf(name.labels, first?.spec), isOpen: true, has };
  }
  const workload = name.kind === 'Pod' ? undefined : resolve<Deployment>(now, name).spec;
  const { metadata, spec } = workload?.template ?? resolve<Pod>(now, name);
  const own = metadata?.labels ?? {};
  const selector = workload?.selector?.matchLabels ?? own;
  const others = podsIn(start).filter((pod) => !matchesPairs(selector, pod.metadata.labels));
  // Any of its labels identify a workload, unless another Pod has them too.
  const has = (labels: LabelSet): boolean => {
    const shared = Object.entries(own).filter(([key, value]) => labels[key] === value);
    const pairs = Object.fromEntries(shared);
    return shared.length > 0 && !others.some((pod) => matchesPairs(pairs, pod.metadata.labels));
  };
  return { ...setOf(own, spec), isOpen: false, has };
}
