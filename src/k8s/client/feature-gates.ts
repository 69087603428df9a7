/**
 * `--feature-gates`: the names that Kubernetes 1.33 knows, as its programs list them.
 *
 * Simplified (API server): `--feature-gates` is validated, here and on the other components, but
 * only WatchList has an effect.
 */

const unlockedGates =
  (): string => `APIResponseCompression APIServerIdentity APIServerTracing APIServingWithRoutine
  AggregatedDiscoveryRemoveBetaType AllAlpha AllBeta AllowDNSOnlyNodeCSR
  AllowInsecureKubeletCertificateSigningRequests AllowOverwriteTerminationGracePeriodSeconds
  AllowParsingUserUIDFromCertAuth AllowUnsafeMalformedObjectDeletion
  AnonymousAuthConfigurableEndpoints AuthorizeNodeWithSelectors AuthorizeWithSelectors
  CBORServingAndStorage CPUManagerPolicyAlphaOptions CPUManagerPolicyBetaOptions CSIVolumeHealth
  ClientsAllowCBOR ClientsPreferCBOR CloudControllerManagerWebhook ClusterTrustBundle
  ClusterTrustBundleProjection ComponentFlagz ComponentStatusz ConcurrentWatchObjectDecode
  ConsistentListFromCache ContainerCheckpoint ContainerStopSignals ContextualLogging
  CoordinatedLeaderElection CrossNamespaceVolumeDataSource CustomCPUCFSQuotaPeriod DRAAdminAccess
  DRADeviceTaints DRAPartitionableDevices DRAPrioritizedList DRAResourceClaimDeviceStatus
  DeclarativeValidation DeclarativeValidationTakeover DeploymentReplicaSetTerminatingReplicas
  DisableAllocatorDualWrite DisableCPUQuotaWithExclusiveCPUs DisableNodeKubeProxyVersion
  DynamicResourceAllocation EventedPLEG ExecProbeTimeout ExternalServiceAccountTokenSigner
  GitRepoVolumeDriver GracefulNodeShutdown GracefulNodeShutdownBasedOnPodPriority
  HPAConfigurableTolerance HPAScaleToZero ImageMaximumGCAge ImageVolume InOrderInformers
  InPlacePodVerticalScaling InPlacePodVerticalScalingAllocatedStatus
  InPlacePodVerticalScalingExclusiveCPUs InTreePluginPortworxUnregister InformerResourceVersion
  JobManagedBy JobPodReplacementPolicy KMSv1 KubeletCgroupDriverFromCRI KubeletCrashLoopBackOffMax
  KubeletEnsureSecretPulledImages KubeletFineGrainedAuthz KubeletInUserNamespace KubeletPSI
  KubeletPodResourcesDynamicResources KubeletPodResourcesGet KubeletRegistrationGetOnExistsOnly
  KubeletSeparateDiskGC KubeletServiceAccountTokenForCredentialProviders KubeletTracing
  LegacySidecarContainers ListFromCacheSnapshot LocalStorageCapacityIsolationFSQuotaMonitoring
  LoggingAlphaOptions LoggingBetaOptions MatchLabelKeysInPodTopologySpread
  MaxUnavailableStatefulSet MemoryQoS MultiCIDRServiceAllocator MutableCSINodeAllocatableCount
  MutatingAdmissionPolicy NodeLogQuery NodeSwap OpenAPIEnums OrderedNamespaceDeletion
  PodAndContainerStatsFromCRI PodDeletionCost PodLevelResources PodLifecycleSleepAction
  PodLifecycleSleepActionAllowZero PodLogsQuerySplitStreams PodObservedGenerationTracking
  PodReadyToStartContainersCondition PodTopologyLabelsAdmission PortForwardWebsockets
  PreferSameTrafficDistribution ProcMountType QOSReserved RecoverVolumeExpansionFailure
  ReduceDefaultCrashLoopBackOffDecay RelaxedDNSSearchValidation
  RelaxedEnvironmentVariableValidation ReloadKubeletServerCertificateFile RemoteRequestHeaderUID
  ResilientWatchCacheInitialization ResourceHealthStatus RotateKubeletServerCertificate
  RuntimeClassInImageCriApi SELinuxChangePolicy SELinuxMount SELinuxMountReadWriteOncePod
  SchedulerAsyncPreemption SchedulerPopFromBackoffQ SchedulerQueueingHints SeparateCacheWatchRPC
  SeparateTaintEvictionController ServiceAccountNodeAudienceRestriction StorageCapacityScoring
  StorageNamespaceIndex StorageVersionAPI StorageVersionHash StorageVersionMigrator
  StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf StrictIPCIDRValidation
  StructuredAuthenticationConfiguration SupplementalGroupsPolicy SystemdWatchdog
  TopologyManagerPolicyAlphaOptions TopologyManagerPolicyBetaOptions TopologyManagerPolicyOptions
  TranslateStreamCloseWebsocketRequests UnauthenticatedHTTP2DOSMitigation
  UnknownVersionInteroperabilityProxy UserNamespacesPodSecurityStandards UserNamespacesSupport
  VolumeAttributesClass WatchCacheInitializationPostStartHook WatchList WatchListClient WinDSR
  WinOverlay WindowsCPUAndMemoryAffinity WindowsGracefulNodeShutdown WindowsHostNetwork featureC`;

/** The gates that are locked to their default. `!` marks a gate that is locked to false. */
const lockedGates =
  (): string => `!AllowServiceLBStatusOnNonLB AnyVolumeDataSource BtreeWatchCache CPUManagerPolicyOptions
  CRDValidationRatcheting CSIMigrationPortworx ComponentSLIs CronJobsScheduledAnnotation
  CustomResourceFieldSelectors DevicePluginCDIDevices ElasticIndexedJob HonorPVReclaimPolicy
  JobBackoffLimitPerIndex JobSuccessPolicy LoadBalancerIPMode LogarithmicScaleDown
  MatchLabelKeysInPodAffinity MemoryManager NFTablesProxyMode
  NodeInclusionPolicyInPodTopologySpread PodDisruptionConditions PodIndexLabel
  PodSchedulingReadiness RecursiveReadOnlyMounts RetryGenerateName ServiceAccountTokenJTI
  ServiceAccountTokenNodeBinding ServiceAccountTokenNodeBindingValidation
  ServiceAccountTokenPodNodeInfo ServiceTrafficDistribution SidecarContainers
  SizeMemoryBackedVolumes StatefulSetAutoDeletePVC StatefulSetStartOrdinal
  StrictCostEnforcementForVAP StrictCostEnforcementForWebhooks
  StructuredAuthorizationConfiguration TopologyAwareHints !WatchFromStorageWithoutResourceVersion`;

/** Validates `Name=true,Other=false`. Returns an error message, or undefined. */
export function gatesProblem(list: string): string | undefined {
  for (const pair of list.split(',').filter(Boolean)) {
    const [name = '', value] = pair.split('=').map((word) => word.trim());
    if (value === undefined) return `missing bool value for ${name}`;
    const isOn = /^(1|t|T|true|True|TRUE)$/.test(value);
    if (!isOn && !/^(0|f|F|false|False|FALSE)$/.test(value))
      return `invalid value of ${name}=${value}, err: strconv.ParseBool: parsing "${value}": invalid syntax`;
    const fixed = lockedGates()
      .split(/\s+/)
      .find((one) => one.replace('!', '') === name);
    if (fixed === undefined && !unlockedGates().split(/\s+/).includes(name))
      return `unrecognized feature gate: ${name}`;
    if (fixed?.startsWith('!') === isOn)
      return `cannot set feature gate ${name} to ${isOn}, feature is locked to ${!isOn}`;
  }
  return undefined;
}
