/**
 * The API server's internal structs, where they differ from the versioned ones. Diffs are printed
 * in these types. Follows pkg/apis/core/types.go of the oldest release.
 */
import { type FieldsOf, fieldsOf as clientFieldsOf, parseStructs, structsIn } from '../structs.ts';

const structs = `
PodSpec: Volumes []Volume, InitContainers []Container, Containers []Container, EphemeralContainers []EphemeralContainer, RestartPolicy, TerminationGracePeriodSeconds *int64, ActiveDeadlineSeconds *int64, DNSPolicy, NodeSelector map[string]string, ServiceAccountName, AutomountServiceAccountToken *bool, NodeName, SecurityContext *PodSecurityContext, ImagePullSecrets []LocalObjectReference, Hostname, Subdomain, SetHostnameAsFQDN *bool, Affinity *Affinity, SchedulerName, Tolerations []Toleration, HostAliases []HostAlias, PriorityClassName, Priority *int32, PreemptionPolicy *PreemptionPolicy, DNSConfig *PodDNSConfig, ReadinessGates []PodReadinessGate, RuntimeClassName *string, Overhead ResourceList, EnableServiceLinks *bool, TopologySpreadConstraints []TopologySpreadConstraint, OS *PodOS, SchedulingGates []PodSchedulingGate, ResourceClaims []PodResourceClaim, Resources *ResourceRequirements
PodSecurityContext: HostNetwork bool, HostPID bool, HostIPC bool, ShareProcessNamespace *bool, HostUsers *bool, SELinuxOptions *SELinuxOptions, WindowsOptions *WindowsSecurityContextOptions, RunAsUser *int64, RunAsGroup *int64, RunAsNonRoot *bool, SupplementalGroups []int64, SupplementalGroupsPolicy *string, FSGroup *int64, FSGroupChangePolicy *string, Sysctls []Sysctl, SeccompProfile *SeccompProfile, AppArmorProfile *AppArmorProfile, SELinuxChangePolicy *string
ServiceAccountTokenProjection: Audience, ExpirationSeconds int64, Path
PersistentVolumeSource: GCEPersistentDisk *GCEPersistentDiskVolumeSource, AWSElasticBlockStore *AWSElasticBlockStoreVolumeSource, HostPath *HostPathVolumeSource, Glusterfs *GlusterfsVolumeSource, NFS *NFSVolumeSource, RBD *RBDVolumeSource, Quobyte *QuobyteVolumeSource, ISCSI *ISCSIVolumeSource, FlexVolume *FlexVolumeSource, Cinder *CinderVolumeSource, CephFS=cephfs *CephFSVolumeSource, FC *FCVolumeSource, Flocker *FlockerVolumeSource, AzureFile *AzureFileVolumeSource, VsphereVolume *VsphereVirtualDiskVolumeSource, AzureDisk *AzureDiskVolumeSource, PhotonPersistentDisk *PhotonPersistentDiskVolumeSource, PortworxVolume *PortworxVolumeSource, ScaleIO *ScaleIOVolumeSource, Local *LocalVolumeSource, StorageOS=storageos *StorageOSVolumeSource, CSI *CSIPersistentVolumeSource
LocalVolumeSource: Path, FSType *string
CSIPersistentVolumeSource: Driver, VolumeHandle, ReadOnly bool, FSType, VolumeAttributes map[string]string, ControllerPublishSecretRef *SecretReference, NodeStageSecretRef *SecretReference, NodePublishSecretRef *SecretReference, ControllerExpandSecretRef *SecretReference, NodeExpandSecretRef *SecretReference
SecretReference: Name, Namespace
VolumeNodeAffinity: Required *NodeSelector
apps.DeploymentStrategy: Type, RollingUpdate *apps.RollingUpdateDeployment
apps.DaemonSetUpdateStrategy: Type, RollingUpdate *apps.RollingUpdateDaemonSet
apps.StatefulSetUpdateStrategy: Type, RollingUpdate *apps.RollingUpdateStatefulSetStrategy
policy.PodDisruptionBudgetSpec: MinAvailable *intstr.IntOrString, Selector *v1.LabelSelector, MaxUnavailable *intstr.IntOrString, UnhealthyPodEvictionPolicy *policy.UnhealthyPodEvictionPolicyType
batch.SuccessPolicy: Rules []batch.SuccessPolicyRule
batch.SuccessPolicyRule: SucceededIndexes *string, SucceededCount *int32
batch.PodFailurePolicy: Rules []batch.PodFailurePolicyRule
batch.PodFailurePolicyRule: Action, OnExitCodes *batch.PodFailurePolicyOnExitCodesRequirement, OnPodConditions []batch.PodFailurePolicyOnPodConditionsPattern
batch.PodFailurePolicyOnPodConditionsPattern: Type, Status
rbac.RoleRef: APIGroup, Kind, Name
ServicePort: Name, Protocol, AppProtocol *string, Port int32, TargetPort intstr.IntOrString, NodePort int32
Taint: Key, Value, Effect, TimeAdded *v1.Time
networking.ServiceCIDRSpec: CIDRs=cidrs []string
networking.ParentReference: Group, Resource, Namespace, Name
authorization.NonResourceAttributes: Path, Verb
apiextensions.ValidationRule: Rule, Message, MessageExpression, Reason *string, FieldPath, OptionalOldSelf *bool
apiextensions.CustomResourceDefinitionVersion: Name, Served bool, Storage bool, Deprecated bool, DeprecationWarning *string, Schema *string, Subresources *string, AdditionalPrinterColumns []string, SelectableFields []string
`;

/** The structs behind pointers, which Go's syntax shows only as an address. */
const pointerTargets = `
apps.RollingUpdateDeployment: MaxUnavailable intstr.IntOrString, MaxSurge intstr.IntOrString
apps.RollingUpdateDaemonSet: MaxUnavailable intstr.IntOrString, MaxSurge intstr.IntOrString
apps.RollingUpdateStatefulSetStrategy: Partition int32, MaxUnavailable *intstr.IntOrString
batch.PodFailurePolicyOnExitCodesRequirement: ContainerName *string, Operator, Values []int32
`;

let table: ReturnType<typeof parseStructs> | undefined;

export const fieldsOf: FieldsOf = (type) => {
  table ??= parseStructs(structs);
  return table.get(type) ?? clientFieldsOf(type);
};

let targets: typeof table;

/** Returns a struct's fields in a release. Those that it added come last, as upstream's do. */
export function marshalledFieldsOf(type: string, release: string): ReturnType<FieldsOf> {
  table ??= parseStructs(structs);
  targets ??= parseStructs(pointerTargets);
  const internal = table.get(type) ?? targets.get(type);
  const versioned = structsIn(release)(type);
  if (type === 'VolumeSource') {
    // The internal struct differs only in the place of one field.
    const moved = versioned?.filter(({ name }) => name === 'Quobyte') ?? [];
    return versioned
      ?.filter((field) => !moved.includes(field))
      .flatMap((field) => (field.name === 'RBD' ? [field, ...moved] : field));
  }
  if (internal === undefined) return versioned;
  const oldest = new Set(clientFieldsOf(type)?.map(({ name }) => name));
  return [...internal, ...(versioned ?? []).filter(({ name }) => !oldest.has(name))];
}
