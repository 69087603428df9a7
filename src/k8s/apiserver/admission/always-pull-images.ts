/** AlwaysPullImages. Follows plugin/pkg/admission/alwayspullimages. */
import type { ApiObject } from '../../../api/object.ts';
import type { Container, Pod } from '../../../api/types.gen.ts';
import type { AdmissionPlugin } from './plugin.ts';

/**
 * Forces a pull, so that the registry checks access even to an image that is already on the node.
 */
export const alwaysPullImages: AdmissionPlugin = {
  name: 'AlwaysPullImages',
  isOffByDefault: true,
  handles: ({ operation, resource, subresource = '' }) =>
    operation !== 'DELETE' && resource.kind.kind === 'Pod' && subresource === '',
  // oxlint-disable-next-line require-yield -- a plugin that waits for nothing
  *admit(_, object) {
    const { spec } = object as Pod;
    const always = (containers: readonly Container[] = []) =>
      containers.map((container) => ({ ...container, imagePullPolicy: 'Always' }));
    return {
      ...object,
      spec: {
        ...spec,
        containers: always(spec?.containers),
        ...(spec?.initContainers === undefined
          ? {}
          : { initContainers: always(spec.initContainers) }),
      },
    } as ApiObject;
  },
};
