/** PodNodeSelector. Follows plugin/pkg/admission/podnodeselector. */
import type { ApiObject } from '../../../api/object.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { forbidBeforeNaming } from './forbid.ts';
import type { AdmissionPlugin } from './plugin.ts';

const annotation = 'scheduler.alpha.kubernetes.io/node-selector';

/** Adds the node selector in a namespace's annotation to its new Pods. */
export const podNodeSelector: AdmissionPlugin = {
  name: 'PodNodeSelector',
  isOffByDefault: true,
  handles: ({ operation, resource, subresource = '' }) =>
    operation === 'CREATE' && resource.kind.kind === 'Pod' && subresource === '',
  // oxlint-disable-next-line require-yield -- a plugin that waits for nothing
  *admit(attributes, object) {
    const { server, route } = attributes.context;
    const namespaces = server.registry.named('namespaces');
    const namespace = namespaces?.cache.get(namespaces.key('', route.namespace))?.object;
    const text = namespace?.metadata.annotations?.[annotation];
    const { spec } = object as Pod;
    if (!text || spec === undefined) return object;
    const nodeSelector = { ...spec.nodeSelector };
    for (const pair of text.split(',')) {
      const [key = '', value = ''] = pair.split('=').map((word) => word.trim());
      if ((nodeSelector[key] ??= value) !== value)
        forbidBeforeNaming(
          attributes,
          object,
          'pod node label selector conflicts with its namespace node label selector',
        );
    }
    return { ...object, spec: { ...spec, nodeSelector } } as ApiObject;
  },
};
