/** Warns a user who creates an object that the API server stores, but that nothing here acts on. */
import type { ApiObject } from '../../api/object.ts';
import type { RequestContext } from './request-context.ts';

interface Spec {
  readonly conversion?: { readonly strategy?: string };
  readonly updateStrategy?: { readonly rollingUpdate?: { readonly maxSurge?: number | string } };
  readonly persistentVolumeReclaimPolicy?: string;
  readonly trafficDistribution?: string;
}

/** Returns the feature that an object needs and that is not simulated, if there is one. */
function missingFeatureOf(object: ApiObject): string | false {
  const spec = (object as { spec?: Spec }).spec ?? {};
  switch (object.kind) {
    case 'FlowSchema':
    case 'PriorityLevelConfiguration':
      return 'API Priority and Fairness';
    case 'CSIDriver':
    case 'CSINode':
    case 'CSIStorageCapacity':
    case 'VolumeAttachment':
      return 'CSI drivers';
    case 'CustomResourceDefinition':
      return spec.conversion?.strategy === 'Webhook' && 'conversion webhooks';
    case 'DaemonSet':
      return (
        parseInt(String(spec.updateStrategy?.rollingUpdate?.maxSurge)) > 0 &&
        "a DaemonSet's maxSurge"
      );
    case 'PersistentVolume':
      return spec.persistentVolumeReclaimPolicy === 'Recycle' && 'the reclaim policy Recycle';
    case 'Service':
      return spec.trafficDistribution !== undefined && 'trafficDistribution';
    default:
      return false;
  }
}

export function warnOfNoEffect({ user, warnings, route }: RequestContext, object: ApiObject): void {
  const isComponent = /^system:(apiserver|node:)/.test(user.name);
  const feature =
    !isComponent && route.resource?.kind.custom === undefined && missingFeatureOf(object);
  if (feature) warnings.push(`Kubarium does not simulate ${feature}, so this has no effect here.`);
}
