/**
 * Makes every Pod tolerate a not-ready or unreachable node for five minutes, unless it has its own
 * tolerations for those. Follows plugin/pkg/admission/defaulttolerationseconds/admission.go.
 */
import type { ApiObject } from '../../../api/object.ts';
import type { Pod, Toleration } from '../../../api/types.gen.ts';
import type { AdmissionPlugin } from './plugin.ts';

const notReady = 'node.kubernetes.io/not-ready';
const unreachable = 'node.kubernetes.io/unreachable';

const toleration = (key: string, tolerationSeconds: number): Toleration => ({
  key,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds,
});

export const defaultTolerationSeconds: AdmissionPlugin = {
  name: 'DefaultTolerationSeconds',
  handles: ({ operation, resource, subresource = '' }) =>
    operation === 'CREATE' && resource.kind.kind === 'Pod' && subresource === '',
  // oxlint-disable-next-line require-yield -- plugins are coroutines, whether or not they have to wait
  *admit({ context }, object) {
    const { spec } = object as Pod;
    if (spec === undefined) return object;
    const tolerations = spec.tolerations ?? [];
    const { notReadySeconds, unreachableSeconds } = context.server.options;
    const missing = [
      toleration(notReady, notReadySeconds),
      toleration(unreachable, unreachableSeconds),
    ].filter(
      ({ key }) =>
        !tolerations.some(
          (one) => (one.key === key || !one.key) && (one.effect === 'NoExecute' || !one.effect),
        ),
    );
    if (missing.length === 0) return object;
    return { ...object, spec: { ...spec, tolerations: [...tolerations, ...missing] } } as ApiObject;
  },
};
