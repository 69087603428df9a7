# Descriptions of the types and fields that the packages of build/descriptions.mjs lack or have
# in an outdated form. `''` describes the type, and `FIELD@RELEASE` applies from that release on.
# A field whose type is an object needs no text: it gets that of its type.

io.k8s.apimachinery.pkg.api.resource.Quantity:
  '': >-
    A quantity is a number with an optional suffix. m means thousandths, so 500m of CPU is half a
    core. k, M, G, T, P and E are powers of 1000. Ki, Mi, Gi, Ti, Pi and Ei are powers of 1024. The
    API server stores the shortest form without a fraction: 1.5Gi becomes 1536Mi.
io.k8s.apimachinery.pkg.util.intstr.IntOrString:
  '': Either an integer or a string, such as a port's number or its name.
meta.v1.Time: { '': 'A time in RFC 3339 format, such as 2025-01-31T12:00:00Z.' }
meta.v1.MicroTime: { '': A time in RFC 3339 format with six decimals of a second. }
meta.v1.GroupResource:
  '': Names a resource in any of its versions.
  group: The API group. Empty for the core group.
  resource: The plural name, such as secrets.
meta.v1.ShardInfo:
  '': Says that a list has only one shard of the objects.
  selector: The shard selector that the API server applied.

apiextensions.v1.CustomResourceDefinitionCondition:
  observedGeneration: &generation The object's metadata.generation at the time when this was written.
apiextensions.v1.CustomResourceDefinitionStatus: { observedGeneration: *generation }
autoscaling.v2.HorizontalPodAutoscalerCondition: { observedGeneration: *generation }
autoscaling.v2.HPAScalingRules:
  tolerance@1.35: >-
    How far a metric may be from its target, as a ratio, before the autoscaler scales in this
    direction. 0.05 means 5%. Without it, the cluster's tolerance applies, which is usually 10%.
autoscaling.v2.HorizontalPodAutoscalerSpec:
  minReplicas@1.37: >-
    The fewest replicas that the autoscaler keeps. The default is 1. For 0, the autoscaler needs a
    metric of the type Object or External.
apps.v1.DeploymentStatus: &terminating
  terminatingReplicas@1.35: How many of its Pods are being deleted and have not stopped yet.
apps.v1.ReplicaSetStatus: *terminating
apps.v1.RollingUpdateStatefulSetStrategy:
  maxUnavailable@1.37: >-
    How many Pods may be unavailable at once in a rolling update: a number, or a percentage of the
    replicas. The default is 1, and 0 is not allowed.
authentication.v1.TokenRequestSpec:
  attestations: Statements that the API server should put into a token for an admission webhook.
batch.v1.JobSchedulingConfiguration:
  '': Schedules the Pods of a Job as one group.
  resourceClaims: The ResourceClaims that the group's Pods share.
certificates.v1.PodCertificateRequestSpec:
  stubPKCS10Request: A PKCS#10 request in DER that carries the Pod's public key.
  unverifiedUserAnnotations: The userAnnotations of the Pod's volume. The signer must check them.

core.v1.ClusterTrustBundleProjection: &user
  user: &owner The ID of the user who owns the file. It overrides the volume's defaultUser.
core.v1.DownwardAPIVolumeFile: *user
core.v1.KeyToPath: *user
core.v1.ServiceAccountTokenProjection: *user
core.v1.PodCertificateProjection:
  user: *owner
  userAnnotations: Extra information for the signer, which the kubelet copies into its request.
core.v1.ConfigMapVolumeSource: &defaultUser
  defaultUser: The ID of the user who owns the volume's files, unless an item names another.
core.v1.DownwardAPIVolumeSource: *defaultUser
core.v1.ProjectedVolumeSource: *defaultUser
core.v1.SecretVolumeSource: *defaultUser
core.v1.EmptyDirVolumeSource:
  mode: The permission bits of the directory. The default is 0777.
core.v1.EnvVarSource:
  fileKeyRef: Takes the value from a file of KEY='value' lines in an emptyDir volume.
core.v1.EvictionResponder:
  '': A controller that takes part in the eviction of a Pod.
  name: The responder's name, with a domain.
  priority: Decides the order in which the responders are asked.
core.v1.GRPCAction:
  mode: Whether the probe connects with TLS. The default is Plaintext.
core.v1.HTTPGetAction:
  protocol: The version of HTTP that the probe uses. The default is HTTP1.
core.v1.ImageVolumeStatus:
  '': The state of an image volume.
  imageRef: The digest of the mounted image.
core.v1.NodeAllocatableMappedResources:
  '': An amount of a node's resource that a claim's devices provide.
  name: &resource The resource, such as cpu or memory.
  quantity: The amount.
core.v1.NodeAllocatableOverheadResources:
  '': &overhead An amount of a node's resource that is needed to use a device.
  name: *resource
  perContainer: &perContainer The amount for each container that uses the claim.
  perPod: &perPod The amount for each Pod that uses the claim.
core.v1.NodeAllocatableResourceClaimStatus:
  '': The node's CPU, memory and similar resources that a Pod gets through one ResourceClaim.
  containers: The names of the containers that use the claim.
  mapping: What the claim's devices provide.
  overhead: What is needed to use the claim's devices.
  resourceClaimName: The name of the ResourceClaim.
  resources: The amount of each resource.
core.v1.NodePodPreemptionPolicy:
  '': Limits the preemption of Pods on a node.
  disableResizePreemption: Who has asked that no Pod here be preempted for another Pod's resize.
core.v1.NodeStatus:
  declaredFeatures: The optional features that this node's kubelet supports.
core.v1.PodCondition: { observedGeneration@1.35: *generation }
core.v1.PodSchedulingGroup:
  '': The group of Pods that this Pod is scheduled with.
  podGroupName: The name of a PodGroup in the Pod's namespace.
core.v1.PodSpec:
  evictionResponders: The controllers that are asked to handle an EvictionRequest for this Pod.
  hostnameOverride@1.35: >-
    The host name that the Pod's programs see, in place of hostname and subdomain. It has at most 64
    characters and adds no DNS record. It cannot be combined with hostNetwork or setHostnameAsFQDN.
  resources@1.34: >-
    The requests and limits of the whole Pod, which its containers share. Only cpu, memory and huge
    pages are allowed. For scheduling and the QoS class, they take priority over the containers' own.
core.v1.PodStatus:
  allocatedResources: The requests that the node has reserved for the whole Pod.
  nodeAllocatableResourceClaimStatuses: The node's resources that the Pod gets through ResourceClaims.
  observedGeneration@1.35: *generation
  resources: The requests and limits that are in effect for the whole Pod.
  volumeHealth: The health of the Pod's volumes, as its node sees it.
core.v1.PodVolumeHealth:
  '': The health of one volume of a Pod.
  healthConditions: &problems The problems that the CSI driver reports.
  lastTransitionTime: &changed When this last changed.
  name: The volume's name in the Pod's spec.
core.v1.ResourceHealth:
  message: &message Details for people to read.
core.v1.ServiceSpec:
  trafficDistribution@1.35: >-
    Which endpoints a connection should prefer. PreferSameZone prefers those in the client's zone,
    and PreferSameNode those on the client's node. If there are none, others are used. PreferClose
    is the deprecated name of PreferSameZone.
core.v1.VolumeHealthCondition:
  '': A problem of a volume.
  message: *message
  reason: &reason The cause, as one word for programs to read.
  status: &problem The kind of problem.
core.v1.VolumeHealthStatus:
  '': The health of a claim's volume.
  healthConditions: *problems
  lastTransitionTime: *changed
core.v1.VolumeMount:
  bindMountOptions: 'Restrictions of this mount: noexec, nodev or nosuid.'
core.v1.VolumeStatus: { '': The state of a mounted volume that depends on its type. }
core.v1.WorkloadReference:
  '': The Workload and the group of Pods that this Pod is scheduled with.
  name: The name of a Workload in the Pod's namespace.
  podGroup: The name of a group in that Workload.
  podGroupReplicaKey: Separates several copies of the same group.

resource.v1.Device:
  nodeAllocatableResourceMappings: &mapping How much of the node's CPU or memory a device stands for.
  nodeAllocatableResources: The node's resources that the device provides or needs, by name.
resource.v1.DeviceAttribute:
  bools: The value, if it is a list of booleans.
  ints: The value, if it is a list of integers.
  strings: The value, if it is a list of strings.
  versions: The value, if it is a list of semantic versions.
resource.v1.DeviceRequestAllocationResult:
  skipNodeOperations: &skip The calls to the driver that the kubelet leaves out.
resource.v1.DeviceTaintRuleStatus:
  '': The progress of the evictions that a rule causes.
  conditions: Say whether Pods are still being evicted.
resource.v1.NodeAllocatableMapping:
  '': *mapping
  capacityKey: &capacity The device's capacity from which the amount is computed.
  capacityMultiplier: The amount for each unit of that capacity.
  deviceMultiplier: The amount for each allocated device.
resource.v1.NodeAllocatableOverhead: { '': *overhead, perContainer: *perContainer, perPod: *perPod }
resource.v1.NodeAllocatableResource: { '': How a device counts against one resource of its node. }
resource.v1.NodeAllocatableResourceMapping:
  '': *mapping
  allocationMultiplier: The amount for each allocated device or unit of capacity.
  capacityKey: *capacity
resource.v1.ResourceSliceSpec:
  partitionTypeAttribute: The attribute that names each device's type of partition.
  skipNodeOperations: *skip

scheduling.v1alpha3.TopologyConstraint:
  '': Keeps a group's Pods in one domain, such as a rack.
  key: The node label whose values are the domains.
scheduling.v1alpha3.WorkloadPodGroupAllDisruptionMode: { '': The Pods are disrupted only together. }
scheduling.v1alpha3.WorkloadPodGroupBasicSchedulingPolicy: { '': Each Pod is scheduled by itself. }
scheduling.v1alpha3.WorkloadPodGroupDisruptionMode: { '': How a group's Pods may be disrupted. }
scheduling.v1alpha3.WorkloadPodGroupGangSchedulingPolicy:
  '': No Pod is scheduled until enough of them fit.
  minCount: How many Pods must fit at the same time.
scheduling.v1alpha3.WorkloadPodGroupResourceClaim:
  '': A ResourceClaim that a group's Pods share.
  name: The name by which the Pods refer to it.
  resourceClaimName: The name of an existing ResourceClaim.
  resourceClaimTemplateName: The ResourceClaimTemplate from which the claim is created.
scheduling.v1alpha3.WorkloadPodGroupSchedulingConstraints:
  '': Limits where a group of Pods is placed.
  topology: The domains that the Pods must share.
scheduling.v1alpha3.WorkloadPodGroupSchedulingPolicy: { '': How a group's Pods are scheduled. }
scheduling.v1alpha3.WorkloadPodGroupSingleDisruptionMode: { '': Each Pod may be disrupted by itself. }

storage.v1.CSIDriverSpec:
  preventPodSchedulingIfMissing: Keeps Pods that need this driver off the nodes that lack it.
  serviceAccountTokenInSecrets: Passes tokens to the driver as secrets, and not in the volume context.
storage.v1.CSINodeStatus:
  '': What the CSI drivers on a node report.
  storageHealth: The health of each driver's storage.
storage.v1.StorageHealth:
  '': The health of one CSI driver's storage, as a node sees it.
  healthConditions: *problems
  name: The name of the driver.
storage.v1.StorageHealthCondition:
  '': A problem of a driver's storage.
  accessMode: The access mode that is affected, if only one is.
  lastTransitionTime: *changed
  message: *message
  reason: *reason
  status: *problem
  volumeMode: The volume mode that is affected, if only one is.
