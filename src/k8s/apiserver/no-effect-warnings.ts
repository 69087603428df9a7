/**
 * Warns a user who creates an object that the API server stores, but that nothing here acts on.
 *
 * Simplified (API server): The kinds of dynamic resource allocation, VolumeAttributesClasses, mutating
 * admission policies, ClusterTrustBundles, PodCertificateRequests and StorageVersionMigrations are
 * stored with a warning. They have no effect, and most of their values are not validated.
 */
import type { ApiObject } from '../../api/object.ts';
import { diskDriver } from '../../api/storage.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { addOnWarning } from './add-on-warnings.ts';
import type { RequestContext } from './request-context.ts';

interface Spec {
  readonly attacher?: string;
  readonly volumeAttributesClassName?: string;
  readonly conversion?: { readonly strategy?: string };
  readonly persistentVolumeReclaimPolicy?: string;
  readonly minReplicas?: number;
  readonly trafficDistribution?: string;
}

/** Returns the feature that an object needs and that is not simulated, if there is one. */
function missingFeatureOf(object: ApiObject, release: string): string | false {
  const spec = (object as { spec?: Spec }).spec ?? {};
  if (spec.volumeAttributesClassName) return 'volumeAttributesClassName';
  switch (object.kind) {
    case 'FlowSchema':
    case 'PriorityLevelConfiguration':
      return 'API Priority and Fairness';
    case 'CSIDriver':
    case 'CSINode':
    case 'VolumeAttachment':
      return (spec.attacher ?? object.metadata.name) !== diskDriver && 'CSI drivers of your own';
    case 'CSIStorageCapacity':
      return 'storage capacity tracking';
    case 'VolumeAttributesClass':
      return 'VolumeAttributesClasses';
    case 'DeviceClass':
    case 'DeviceTaintRule':
    case 'ResourceClaim':
    case 'ResourceClaimTemplate':
    case 'ResourceSlice':
      return 'dynamic resource allocation';
    case 'MutatingAdmissionPolicy':
    case 'MutatingAdmissionPolicyBinding':
      return 'mutating admission policies';
    case 'ClusterTrustBundle':
    case 'PodCertificateRequest':
      return 'Pod certificates and trust bundles';
    case 'StorageVersionMigration':
      return 'storage version migration';
    case 'CustomResourceDefinition':
      return spec.conversion?.strategy === 'Webhook' && 'conversion webhooks';
    case 'HorizontalPodAutoscaler':
      return spec.minReplicas === 0 && 'the Object and External metrics that scaling to zero needs';
    case 'PersistentVolume':
      return spec.persistentVolumeReclaimPolicy === 'Recycle' && 'the reclaim policy Recycle';
    case 'Service':
      return (
        spec.trafficDistribution !== undefined &&
        !releaseHas(release, 'preferSameTraffic') &&
        'trafficDistribution'
      );
    default:
      return false;
  }
}

export function warnOfNoEffect(
  { user, warnings, route, server }: RequestContext,
  object: ApiObject,
): void {
  const addOnNote = addOnWarning(object);
  if (addOnNote !== undefined) warnings.push(addOnNote);
  const isComponent = /^system:(apiserver|node:)/.test(user.name);
  const feature =
    !isComponent &&
    route.resource?.kind.custom === undefined &&
    missingFeatureOf(object, server.release);
  if (feature) warnings.push(`Kubarium does not simulate ${feature}, so this has no effect here.`);
}

/** Warns of an update that gives a volume or a claim another VolumeAttributesClass. */
export function warnOfNewAttributes(
  context: RequestContext,
  next: ApiObject,
  previous: ApiObject,
): void {
  const classOf = (object: ApiObject) =>
    (object as { spec?: Spec }).spec?.volumeAttributesClassName;
  if (classOf(next) !== classOf(previous)) warnOfNoEffect(context, next);
}
