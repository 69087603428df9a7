/**
 * The Go structs of a Pod template, with their fields in order. Two things depend on them: the hash
 * in ReplicaSet names, and the diff in the error for a forbidden Pod update.
 *
 * Each field is `Name type`, and the type defaults to string. `^` marks an embedded struct and `=`
 * a different JSON key. A type that is neither listed here nor built into Go is a named string.
 * Follows staging/src/k8s.io/api/core/v1 of 1.33.
 */
const structs = `
PodTemplateSpec: ObjectMeta=metadata v1.ObjectMeta, Spec PodSpec
v1.ObjectMeta: Name, GenerateName, Namespace, SelfLink, UID types.UID, ResourceVersion, Generation int64, CreationTimestamp v1.Time, DeletionTimestamp *v1.Time, DeletionGracePeriodSeconds *int64, Labels map[string]string, Annotations map[string]string, OwnerReferences []v1.OwnerReference, Finalizers []string, ManagedFields []v1.ManagedFieldsEntry
v1.Time: Time time.Time
time.Time: wall uint64, ext int64, loc *time.Location
PodSpec: Volumes []Volume, InitContainers []Container, Containers []Container, EphemeralContainers []EphemeralContainer, RestartPolicy RestartPolicy, TerminationGracePeriodSeconds *int64, ActiveDeadlineSeconds *int64, DNSPolicy DNSPolicy, NodeSelector map[string]string, ServiceAccountName, DeprecatedServiceAccount=serviceAccount, AutomountServiceAccountToken *bool, NodeName, HostNetwork bool, HostPID bool, HostIPC bool, ShareProcessNamespace *bool, SecurityContext *PodSecurityContext, ImagePullSecrets []LocalObjectReference, Hostname, Subdomain, Affinity *Affinity, SchedulerName, Tolerations []Toleration, HostAliases []HostAlias, PriorityClassName, Priority *int32, DNSConfig *PodDNSConfig, ReadinessGates []PodReadinessGate, RuntimeClassName *string, EnableServiceLinks *bool, PreemptionPolicy *PreemptionPolicy, Overhead ResourceList, TopologySpreadConstraints []TopologySpreadConstraint, SetHostnameAsFQDN *bool, OS *PodOS, HostUsers *bool, SchedulingGates []PodSchedulingGate, ResourceClaims []PodResourceClaim, Resources *ResourceRequirements
Container: Name, Image, Command []string, Args []string, WorkingDir, Ports []ContainerPort, EnvFrom []EnvFromSource, Env []EnvVar, Resources ResourceRequirements, ResizePolicy []ContainerResizePolicy, RestartPolicy *ContainerRestartPolicy, VolumeMounts []VolumeMount, VolumeDevices []VolumeDevice, LivenessProbe *Probe, ReadinessProbe *Probe, StartupProbe *Probe, Lifecycle *Lifecycle, TerminationMessagePath, TerminationMessagePolicy TerminationMessagePolicy, ImagePullPolicy PullPolicy, SecurityContext *SecurityContext, Stdin bool, StdinOnce bool, TTY bool
EphemeralContainer: ^EphemeralContainerCommon EphemeralContainerCommon, TargetContainerName
ContainerPort: Name, HostPort int32, ContainerPort int32, Protocol Protocol, HostIP
ContainerResizePolicy: ResourceName ResourceName, RestartPolicy ResourceResizeRestartPolicy
ResourceRequirements: Limits ResourceList, Requests ResourceList, Claims []ResourceClaim
ResourceClaim: Name, Request
Lifecycle: PostStart *LifecycleHandler, PreStop *LifecycleHandler, StopSignal *Signal
LifecycleHandler: Exec *ExecAction, HTTPGet *HTTPGetAction, TCPSocket *TCPSocketAction, Sleep *SleepAction
Probe: ^ProbeHandler ProbeHandler, InitialDelaySeconds int32, TimeoutSeconds int32, PeriodSeconds int32, SuccessThreshold int32, FailureThreshold int32, TerminationGracePeriodSeconds *int64
ProbeHandler: Exec *ExecAction, HTTPGet *HTTPGetAction, TCPSocket *TCPSocketAction, GRPC *GRPCAction
ExecAction: Command []string
HTTPGetAction: Path, Port intstr.IntOrString, Host, Scheme URIScheme, HTTPHeaders []HTTPHeader
HTTPHeader: Name, Value
TCPSocketAction: Port intstr.IntOrString, Host
GRPCAction: Port int32, Service *string
SleepAction: Seconds int64
EnvFromSource: Prefix, ConfigMapRef *ConfigMapEnvSource, SecretRef *SecretEnvSource
ConfigMapEnvSource: ^LocalObjectReference LocalObjectReference, Optional *bool
SecretEnvSource: ^LocalObjectReference LocalObjectReference, Optional *bool
EnvVar: Name, Value, ValueFrom *EnvVarSource
EnvVarSource: FieldRef *ObjectFieldSelector, ResourceFieldRef *ResourceFieldSelector, ConfigMapKeyRef *ConfigMapKeySelector, SecretKeyRef *SecretKeySelector
ObjectFieldSelector: APIVersion, FieldPath
ResourceFieldSelector: ContainerName, Resource, Divisor resource.Quantity
ConfigMapKeySelector: ^LocalObjectReference LocalObjectReference, Key, Optional *bool
SecretKeySelector: ^LocalObjectReference LocalObjectReference, Key, Optional *bool
LocalObjectReference: Name
SecurityContext: Capabilities *Capabilities, Privileged *bool, SELinuxOptions *SELinuxOptions, WindowsOptions *WindowsSecurityContextOptions, RunAsUser *int64, RunAsGroup *int64, RunAsNonRoot *bool, ReadOnlyRootFilesystem *bool, AllowPrivilegeEscalation *bool, ProcMount *ProcMountType, SeccompProfile *SeccompProfile, AppArmorProfile *AppArmorProfile
PodSecurityContext: SELinuxOptions *SELinuxOptions, WindowsOptions *WindowsSecurityContextOptions, RunAsUser *int64, RunAsGroup *int64, RunAsNonRoot *bool, SupplementalGroups []int64, SupplementalGroupsPolicy *SupplementalGroupsPolicy, FSGroup *int64, Sysctls []Sysctl, FSGroupChangePolicy *PodFSGroupChangePolicy, SeccompProfile *SeccompProfile, AppArmorProfile *AppArmorProfile, SELinuxChangePolicy *PodSELinuxChangePolicy
Capabilities: Add []Capability, Drop []Capability
SELinuxOptions: User, Role, Type, Level
WindowsSecurityContextOptions: GMSACredentialSpecName *string, GMSACredentialSpec *string, RunAsUserName *string, HostProcess *bool
SeccompProfile: Type SeccompProfileType, LocalhostProfile *string
AppArmorProfile: Type AppArmorProfileType, LocalhostProfile *string
Sysctl: Name, Value
Affinity: NodeAffinity *NodeAffinity, PodAffinity *PodAffinity, PodAntiAffinity *PodAntiAffinity
NodeAffinity: RequiredDuringSchedulingIgnoredDuringExecution *NodeSelector, PreferredDuringSchedulingIgnoredDuringExecution []PreferredSchedulingTerm
NodeSelector: NodeSelectorTerms []NodeSelectorTerm
NodeSelectorTerm: MatchExpressions []NodeSelectorRequirement, MatchFields []NodeSelectorRequirement
NodeSelectorRequirement: Key, Operator NodeSelectorOperator, Values []string
PreferredSchedulingTerm: Weight int32, Preference NodeSelectorTerm
PodAffinity: RequiredDuringSchedulingIgnoredDuringExecution []PodAffinityTerm, PreferredDuringSchedulingIgnoredDuringExecution []WeightedPodAffinityTerm
PodAntiAffinity: RequiredDuringSchedulingIgnoredDuringExecution []PodAffinityTerm, PreferredDuringSchedulingIgnoredDuringExecution []WeightedPodAffinityTerm
PodAffinityTerm: LabelSelector *v1.LabelSelector, Namespaces []string, TopologyKey, NamespaceSelector *v1.LabelSelector, MatchLabelKeys []string, MismatchLabelKeys []string
WeightedPodAffinityTerm: Weight int32, PodAffinityTerm PodAffinityTerm
v1.LabelSelector: MatchLabels map[string]string, MatchExpressions []v1.LabelSelectorRequirement
v1.LabelSelectorRequirement: Key, Operator v1.LabelSelectorOperator, Values []string
Toleration: Key, Operator TolerationOperator, Value, Effect TaintEffect, TolerationSeconds *int64
TopologySpreadConstraint: MaxSkew int32, TopologyKey, WhenUnsatisfiable UnsatisfiableConstraintAction, LabelSelector *v1.LabelSelector, MinDomains *int32, NodeAffinityPolicy *NodeInclusionPolicy, NodeTaintsPolicy *NodeInclusionPolicy, MatchLabelKeys []string
HostAlias: IP, Hostnames []string
PodDNSConfig: Nameservers []string, Searches []string, Options []PodDNSConfigOption
PodDNSConfigOption: Name, Value *string
PodReadinessGate: ConditionType PodConditionType
PodOS: Name OSName
PodSchedulingGate: Name
PodResourceClaim: Name, ResourceClaimName *string, ResourceClaimTemplateName *string
VolumeMount: Name, ReadOnly bool, RecursiveReadOnly *RecursiveReadOnlyMode, MountPath, SubPath, MountPropagation *MountPropagationMode, SubPathExpr
VolumeDevice: Name, DevicePath
Volume: Name, ^VolumeSource VolumeSource
VolumeSource: HostPath *HostPathVolumeSource, EmptyDir *EmptyDirVolumeSource, GCEPersistentDisk *GCEPersistentDiskVolumeSource, AWSElasticBlockStore *AWSElasticBlockStoreVolumeSource, GitRepo *GitRepoVolumeSource, Secret *SecretVolumeSource, NFS *NFSVolumeSource, ISCSI *ISCSIVolumeSource, Glusterfs *GlusterfsVolumeSource, PersistentVolumeClaim *PersistentVolumeClaimVolumeSource, RBD *RBDVolumeSource, FlexVolume *FlexVolumeSource, Cinder *CinderVolumeSource, CephFS=cephfs *CephFSVolumeSource, Flocker *FlockerVolumeSource, DownwardAPI *DownwardAPIVolumeSource, FC *FCVolumeSource, AzureFile *AzureFileVolumeSource, ConfigMap *ConfigMapVolumeSource, VsphereVolume *VsphereVirtualDiskVolumeSource, Quobyte *QuobyteVolumeSource, AzureDisk *AzureDiskVolumeSource, PhotonPersistentDisk *PhotonPersistentDiskVolumeSource, Projected *ProjectedVolumeSource, PortworxVolume *PortworxVolumeSource, ScaleIO *ScaleIOVolumeSource, StorageOS=storageos *StorageOSVolumeSource, CSI *CSIVolumeSource, Ephemeral *EphemeralVolumeSource, Image *ImageVolumeSource
HostPathVolumeSource: Path, Type *HostPathType
EmptyDirVolumeSource: Medium StorageMedium, SizeLimit *resource.Quantity
SecretVolumeSource: SecretName, Items []KeyToPath, DefaultMode *int32, Optional *bool
ConfigMapVolumeSource: ^LocalObjectReference LocalObjectReference, Items []KeyToPath, DefaultMode *int32, Optional *bool
KeyToPath: Key, Path, Mode *int32
PersistentVolumeClaimVolumeSource: ClaimName, ReadOnly bool
DownwardAPIVolumeSource: Items []DownwardAPIVolumeFile, DefaultMode *int32
DownwardAPIVolumeFile: Path, FieldRef *ObjectFieldSelector, ResourceFieldRef *ResourceFieldSelector, Mode *int32
ProjectedVolumeSource: Sources []VolumeProjection, DefaultMode *int32
VolumeProjection: Secret *SecretProjection, DownwardAPI *DownwardAPIProjection, ConfigMap *ConfigMapProjection, ServiceAccountToken *ServiceAccountTokenProjection, ClusterTrustBundle *ClusterTrustBundleProjection
SecretProjection: ^LocalObjectReference LocalObjectReference, Items []KeyToPath, Optional *bool
ConfigMapProjection: ^LocalObjectReference LocalObjectReference, Items []KeyToPath, Optional *bool
DownwardAPIProjection: Items []DownwardAPIVolumeFile
ServiceAccountTokenProjection: Audience, ExpirationSeconds *int64, Path
ClusterTrustBundleProjection: Name *string, SignerName *string, LabelSelector *v1.LabelSelector, Optional *bool, Path
CSIVolumeSource: Driver, ReadOnly *bool, FSType *string, VolumeAttributes map[string]string, NodePublishSecretRef *LocalObjectReference
ImageVolumeSource: Reference, PullPolicy PullPolicy
EphemeralVolumeSource: VolumeClaimTemplate *PersistentVolumeClaimTemplate
PersistentVolumeClaimTemplate: ObjectMeta=metadata v1.ObjectMeta, Spec PersistentVolumeClaimSpec
PersistentVolumeClaimSpec: AccessModes []PersistentVolumeAccessMode, Selector *v1.LabelSelector, Resources VolumeResourceRequirements, VolumeName, StorageClassName *string, VolumeMode *PersistentVolumeMode, DataSource *TypedLocalObjectReference, DataSourceRef *TypedObjectReference, VolumeAttributesClassName *string
VolumeResourceRequirements: Limits ResourceList, Requests ResourceList
TypedLocalObjectReference: APIGroup *string, Kind, Name
TypedObjectReference: APIGroup *string, Kind, Name, Namespace *string
NFSVolumeSource: Server, Path, ReadOnly bool
GitRepoVolumeSource: Repository, Revision, Directory
ISCSIVolumeSource: TargetPortal, IQN, Lun int32, ISCSIInterface, FSType, ReadOnly bool, Portals []string, DiscoveryCHAPAuth=chapAuthDiscovery bool, SessionCHAPAuth=chapAuthSession bool, SecretRef *LocalObjectReference, InitiatorName *string
FCVolumeSource: TargetWWNs []string, Lun *int32, FSType, ReadOnly bool, WWIDs=wwids []string
RBDVolumeSource: CephMonitors=monitors []string, RBDImage=image, FSType, RBDPool=pool, RadosUser=user, Keyring, SecretRef *LocalObjectReference, ReadOnly bool
CephFSVolumeSource: Monitors []string, Path, User, SecretFile, SecretRef *LocalObjectReference, ReadOnly bool
GlusterfsVolumeSource: EndpointsName=endpoints, Path, ReadOnly bool
FlexVolumeSource: Driver, FSType, SecretRef *LocalObjectReference, ReadOnly bool, Options map[string]string
CinderVolumeSource: VolumeID, FSType, ReadOnly bool, SecretRef *LocalObjectReference
FlockerVolumeSource: DatasetName, DatasetUUID
QuobyteVolumeSource: Registry, Volume, ReadOnly bool, User, Group, Tenant
PortworxVolumeSource: VolumeID, FSType, ReadOnly bool
StorageOSVolumeSource: VolumeName, VolumeNamespace, FSType, ReadOnly bool, SecretRef *LocalObjectReference
ScaleIOVolumeSource: Gateway, System, SecretRef *LocalObjectReference, SSLEnabled bool, ProtectionDomain, StoragePool, StorageMode, VolumeName, FSType, ReadOnly bool
GCEPersistentDiskVolumeSource: PDName, FSType, Partition int32, ReadOnly bool
AWSElasticBlockStoreVolumeSource: VolumeID, FSType, Partition int32, ReadOnly bool
AzureFileVolumeSource: SecretName, ShareName, ReadOnly bool
AzureDiskVolumeSource: DiskName, DataDiskURI=diskURI, CachingMode *AzureDataDiskCachingMode, FSType *string, ReadOnly *bool, Kind *AzureDataDiskKind
PhotonPersistentDiskVolumeSource: PdID, FSType
VsphereVirtualDiskVolumeSource: VolumePath, FSType, StoragePolicyName, StoragePolicyID
`;

/** A field of a struct. */
export interface GoField {
  readonly name: string;
  /** Its key in JSON. */
  readonly key: string;
  /** The Go type, without the package name for types of the Kubernetes API. */
  readonly type: string;
  readonly isInline: boolean;
}

/** `HTTPGet` → `httpGet`, `OS` → `os`, `HostIP` → `hostIP`. */
const keyOf = (name: string): string =>
  name.replace(/^[A-Z]+(?![a-z])|^[A-Z]/, (start) => start.toLowerCase());

function fieldOf(text: string): GoField {
  const [given = '', type = 'string'] = text.split(' ');
  const isInline = given.startsWith('^');
  const [name = '', key = keyOf(name)] = given.slice(isInline ? 1 : 0).split('=');
  return { name, key, type, isInline };
}

/** Parses a table in the format above into the fields of each struct. */
export function parseStructs(text: string): ReadonlyMap<string, readonly GoField[]> {
  return new Map(
    text
      .trim()
      .split('\n')
      .map((line) => {
        const at = line.indexOf(': ');
        return [
          line.slice(0, at),
          line
            .slice(at + 2)
            .split(', ')
            .map(fieldOf),
        ] as const;
      }),
  );
}

/** Returns the fields of a struct, or undefined if the type is not a struct. */
export type FieldsOf = (type: string) => readonly GoField[] | undefined;

let table: ReadonlyMap<string, readonly GoField[]> | undefined;

/** Looks up the structs that clients and controllers use. */
export const fieldsOf: FieldsOf = (type) => {
  table ??= parseStructs(structs);
  return (
    table.get(type) ?? (type === 'EphemeralContainerCommon' ? table.get('Container') : undefined)
  );
};
