/** The last question to a cluster that was mended: is every Service reached from every node? */
import { isPodActive, isPodReady } from '../../api/kinds/pod/facts.ts';
import type { Pod, Service } from '../../api/types.gen.ts';
import { isNode } from '../../world/definition.ts';
import type { ClusterView } from '../invariants/index.ts';

/** A script for the laptop that prints who does not reach whom. */
export function reachScript(view: ClusterView): string {
  const nodes = [...view.machines.values()]
    .filter(({ description }) => isNode(description))
    .map(({ name }) => name);
  return [...view.of<Service>('Service').values()]
    .filter(({ metadata, spec }) => metadata.namespace === 'default' && hasSomebody(view, spec))
    .flatMap(({ metadata: { name }, spec }) =>
      nodes.map(
        (node) =>
          `ssh ${node} curl -s -m 5 -o /dev/null http://${spec?.clusterIP ?? ''} || ` +
          `echo ${node} does not reach ${name}`,
      ),
    )
    .join('\n');
}

/** It has an address, and ready Pods that serve. */
function hasSomebody(view: ClusterView, spec: Service['spec']): boolean {
  if (spec?.selector === undefined || spec.clusterIP === 'None') return false;
  const wanted = Object.entries(spec.selector);
  return [...view.of<Pod>('Pod').values()].some(
    (pod) =>
      pod.metadata.namespace === 'default' &&
      isPodActive(pod) &&
      isPodReady(pod) &&
      wanted.every(([key, value]) => pod.metadata.labels?.[key] === value),
  );
}
