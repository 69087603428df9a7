/** The final check of a repaired cluster: every node can reach every Service. */
import { isPodActive, isPodReady } from '../../api/kinds/pod/queries.ts';
import type { Pod, Service } from '../../api/types.gen.ts';
import { isNode } from '../../world/definition.ts';
import type { InvariantView } from '../invariants/index.ts';

/** Returns a script for the laptop that prints each node that cannot reach a Service. */
export function reachScript(view: InvariantView): string {
  const nodes = [...view.machines.values()]
    .filter(({ description, exists }) => exists && isNode(description))
    .map(({ name }) => name);
  return [...view.of<Service>('Service').values()]
    .filter(({ metadata, spec }) => metadata.namespace === 'default' && hasReadyPods(view, spec))
    .flatMap(({ metadata: { name }, spec }) =>
      nodes.map(
        (node) =>
          `ssh ${node} curl -s -m 5 -o /dev/null http://${spec?.clusterIP ?? ''} || ` +
          `echo ${node} does not reach ${name}`,
      ),
    )
    .join('\n');
}

/** Whether a Service has a cluster IP and ready Pods, none of them on a hollow node. */
function hasReadyPods(view: InvariantView, spec: Service['spec']): boolean {
  if (spec?.selector === undefined || spec.clusterIP === 'None') return false;
  const wanted = Object.entries(spec.selector);
  const pods = [...view.of<Pod>('Pod').values()].filter(
    (pod) =>
      pod.metadata.namespace === 'default' &&
      isPodActive(pod) &&
      isPodReady(pod) &&
      wanted.every(([key, value]) => pod.metadata.labels?.[key] === value),
  );
  return pods.length > 0 && pods.every((pod) => view.machines.has(pod.spec.nodeName ?? ''));
}
