/** The defaults of the feature gates that fields and values of the API need. */
import { type Difference, differences, releaseHas } from '../../lib/kubernetes/differences.ts';

/** The gates that are on in every simulated release that has their fields. */
const alwaysOn = new Set(
  `CRDValidationRatcheting CSIServiceAccountTokenSecrets CSIStorageCapacity
  CustomResourceFieldSelectors DRAAdminAccess DRAPrioritizedList DRAResourceClaimDeviceStatus
  InPlacePodVerticalScaling PodLifecycleSleepAction RecoverVolumeExpansionFailure
  RecursiveReadOnlyMounts ResourceHealthStatusMessage SELinuxChangePolicy
  SELinuxMountReadWriteOncePod ServiceTrafficDistribution SidecarContainers
  SupplementalGroupsPolicy UserNamespacesSupport`.split(/\s+/),
);

/** A gate that a release turned on is a difference of the same name. Any other gate is off. */
export const isGateOn = (release: string, gate: string): boolean =>
  alwaysOn.has(gate) || (gate in differences && releaseHas(release, gate as Difference));
