/**
 * Applies a namespace's LimitRanges: containers get default requests and limits, and values outside
 * the range are rejected.
 * The rules are those of plugin/pkg/admission/limitranger/admission.go.
 *
 * Simplified (Quotas and limits): The errors of a LimitRange are sorted by resource name. The real
 * order is random.
 */
import { aggregateText } from '../../../api/field.ts';
import type { LimitRange, PersistentVolumeClaim, Pod } from '../../../api/types.gen.ts';
import { forbid } from './forbid.ts';
import { findBoundViolations } from './limit-bounds.ts';
import { withLimitDefaults } from './limit-defaults.ts';
import { objectsOf } from './namespace-contents.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './plugin.ts';

export const limitRanger: AdmissionPlugin = {
  name: 'LimitRanger',
  handles: ({ operation, resource: { kind }, subresource = '', context }) =>
    kind.group === '' &&
    (kind.kind === 'Pod'
      ? context.route.subresource === 'resize' || (subresource === '' && operation === 'CREATE')
      : kind.kind === 'PersistentVolumeClaim' && subresource === '' && operation !== 'DELETE'),
  // oxlint-disable-next-line require-yield -- plugins are coroutines, whether or not they have to wait
  *admit(attributes, object) {
    const isNewPod = attributes.operation === 'CREATE' && attributes.resource.kind.kind === 'Pod';
    return isNewPod ? rangesOf(attributes).reduce(withLimitDefaults, object as Pod) : object;
  },
  // oxlint-disable-next-line require-yield -- as above
  *validate(attributes) {
    const object = attributes.object as Pod | PersistentVolumeClaim | undefined;
    if (object === undefined || attributes.previous?.metadata.deletionTimestamp !== undefined)
      return;
    for (const { spec } of rangesOf(attributes)) {
      const violations = (spec?.limits ?? []).flatMap((item) => findBoundViolations(object, item));
      if (violations.length > 0) forbid(attributes, aggregateText(violations));
    }
  },
};

const rangesOf = ({ context }: AdmissionAttributes): readonly LimitRange[] =>
  objectsOf(context.server, 'limitranges', context.route.namespace);
