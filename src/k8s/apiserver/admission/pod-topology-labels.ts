/** Gives a Pod the zone and region labels of its node. Follows plugin/pkg/admission/podtopologylabels. */
import type { Pod } from '../../../api/types.gen.ts';
import type { Server } from '../request-context.ts';
import { nodeNamed } from './namespace-contents.ts';
import type { AdmissionPlugin } from './plugin.ts';

const keys = new Set(['topology.kubernetes.io/region', 'topology.kubernetes.io/zone']);

export function withTopologyLabels(server: Server, pod: Pod): Pod {
  const { labels = {} } = nodeNamed(server, pod.spec?.nodeName)?.metadata ?? {};
  const copied = Object.entries(labels).filter(([key]) => keys.has(key));
  if (copied.length === 0) return pod;
  const { metadata } = pod;
  return {
    ...pod,
    metadata: { ...metadata, labels: { ...metadata.labels, ...Object.fromEntries(copied) } },
  };
}

/** Handles a Pod that is created with a `nodeName`. The binding subresource handles the others. */
export const podTopologyLabels: AdmissionPlugin = {
  name: 'PodTopologyLabels',
  since: 'podTopologyLabels',
  handles: ({ operation, resource: { kind }, subresource = '' }) =>
    operation === 'CREATE' && subresource === '' && kind.kind === 'Pod' && kind.group === '',
  // oxlint-disable-next-line require-yield -- plugins are coroutines, whether or not they have to wait
  *admit({ context }, object) {
    return withTopologyLabels(context.server, object as Pod);
  },
};
