/** Rejects a resize that can never fit on the Pod's node. Follows plugin/pkg/admission/podresize. */
import { amountOf, podRequests } from '../../../api/kinds/pod/queries.ts';
import type { Pod } from '../../../api/types.gen.ts';
import { forbid } from './forbid.ts';
import { nodeNamed } from './namespace-contents.ts';
import type { AdmissionPlugin } from './plugin.ts';

export const podResizeValidator: AdmissionPlugin = {
  name: 'PodResizeValidator',
  since: 'resizeAdmission',
  handles: ({ operation, context }) =>
    operation === 'UPDATE' && context.route.subresource === 'resize',
  // oxlint-disable-next-line require-yield -- plugins are coroutines, whether or not they have to wait
  *validate(attributes) {
    const pod = attributes.object as Pod;
    const allocatable = nodeNamed(attributes.context.server, pod.spec.nodeName)?.status
      ?.allocatable;
    if (allocatable === undefined) return;
    const problems = ['cpu', 'memory'].flatMap((name) => {
      const [requested = 0, most] = [
        podRequests(pod)[name],
        amountOf(name, allocatable[name] ?? '0'),
      ];
      return requested > most ? `${name}, requested: ${requested}, allocatable: ${most}` : [];
    });
    if (problems.length > 0)
      forbid(attributes, `node didn't have enough allocatable resources: ${problems.join('; ')}`);
  },
};
