/**
 * The feature gates that the components of Kubernetes share. The facts are those of
 * pkg/features/kube_features.go, and of its counterparts in client-go and component-base.
 */
import type { Minor } from './releases.ts';

/** A gate's stage and default. A locked gate cannot be set to the other value. */
type GateState = `${'alpha' | 'beta' | 'GA' | 'deprecated'} ${'on' | 'off'}${'' | ' locked'}`;

/** All gates of the oldest release, and for each later one those whose state it changed. */
export const gateChanges: Record<Minor, Partial<Record<GateState | 'removed', string>>> = {
  '1.33': {
    'alpha off': `APIServingWithRoutine AllAlpha AllowUnsafeMalformedObjectDeletion
      CBORServingAndStorage CPUManagerPolicyAlphaOptions CSIVolumeHealth ClientsAllowCBOR
      ClientsPreferCBOR CloudControllerManagerWebhook ComponentFlagz ComponentStatusz
      ContainerStopSignals CrossNamespaceVolumeDataSource CustomCPUCFSQuotaPeriod DRAAdminAccess
      DRADeviceTaints DRAPartitionableDevices DRAPrioritizedList
      DeploymentReplicaSetTerminatingReplicas EventedPLEG ExternalServiceAccountTokenSigner
      HPAConfigurableTolerance HPAScaleToZero InPlacePodVerticalScalingExclusiveCPUs
      InTreePluginPortworxUnregister InformerResourceVersion KubeletCrashLoopBackOffMax
      KubeletEnsureSecretPulledImages KubeletInUserNamespace KubeletPSI
      KubeletPodResourcesDynamicResources KubeletPodResourcesGet
      KubeletServiceAccountTokenForCredentialProviders ListFromCacheSnapshot LoggingAlphaOptions
      MaxUnavailableStatefulSet MemoryQoS MutableCSINodeAllocatableCount MutatingAdmissionPolicy
      PodAndContainerStatsFromCRI PodLevelResources PodLogsQuerySplitStreams
      PodObservedGenerationTracking PodTopologyLabelsAdmission PreferSameTrafficDistribution
      QOSReserved ReduceDefaultCrashLoopBackOffDecay ResourceHealthStatus RuntimeClassInImageCriApi
      StorageCapacityScoring StorageVersionAPI StorageVersionMigrator StrictIPCIDRValidation
      TopologyManagerPolicyAlphaOptions UnknownVersionInteroperabilityProxy
      UserNamespacesPodSecurityStandards WindowsCPUAndMemoryAffinity WindowsGracefulNodeShutdown`,
    'beta on': `APIResponseCompression APIServerIdentity APIServerTracing
      AllowParsingUserUIDFromCertAuth AnonymousAuthConfigurableEndpoints AuthorizeNodeWithSelectors
      AuthorizeWithSelectors CPUManagerPolicyBetaOptions ConsistentListFromCache ContainerCheckpoint
      ContextualLogging DRAResourceClaimDeviceStatus DeclarativeValidation
      DisableCPUQuotaWithExclusiveCPUs GracefulNodeShutdown GracefulNodeShutdownBasedOnPodPriority
      ImageMaximumGCAge InOrderInformers InPlacePodVerticalScaling JobManagedBy
      JobPodReplacementPolicy KubeletCgroupDriverFromCRI KubeletFineGrainedAuthz
      KubeletSeparateDiskGC KubeletTracing LoggingBetaOptions MatchLabelKeysInPodTopologySpread
      NodeSwap OpenAPIEnums OrderedNamespaceDeletion PodDeletionCost PodLifecycleSleepAction
      PodLifecycleSleepActionAllowZero PodReadyToStartContainersCondition PortForwardWebsockets
      ProcMountType RecoverVolumeExpansionFailure RelaxedDNSSearchValidation
      RelaxedEnvironmentVariableValidation ReloadKubeletServerCertificateFile RemoteRequestHeaderUID
      ResilientWatchCacheInitialization RotateKubeletServerCertificate SELinuxChangePolicy
      SELinuxMountReadWriteOncePod SchedulerAsyncPreemption SchedulerPopFromBackoffQ
      SchedulerQueueingHints SeparateTaintEvictionController ServiceAccountNodeAudienceRestriction
      StorageVersionHash StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf
      StructuredAuthenticationConfiguration SupplementalGroupsPolicy SystemdWatchdog
      TopologyManagerPolicyBetaOptions TranslateStreamCloseWebsocketRequests
      UnauthenticatedHTTP2DOSMitigation UserNamespacesSupport WinDSR WinOverlay`,
    'beta off': `AllBeta ClusterTrustBundle ClusterTrustBundleProjection ConcurrentWatchObjectDecode
      CoordinatedLeaderElection DeclarativeValidationTakeover DisableAllocatorDualWrite
      DynamicResourceAllocation ImageVolume LocalStorageCapacityIsolationFSQuotaMonitoring
      NodeLogQuery SELinuxMount VolumeAttributesClass WatchCacheInitializationPostStartHook
      WatchList WatchListClient`,
    'GA on': `ExecProbeTimeout MultiCIDRServiceAllocator TopologyManagerPolicyOptions`,
    'GA on locked': `AnyVolumeDataSource BtreeWatchCache CPUManagerPolicyOptions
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
      StructuredAuthorizationConfiguration TopologyAwareHints`,
    'deprecated on': `AggregatedDiscoveryRemoveBetaType DisableNodeKubeProxyVersion
      StorageNamespaceIndex`,
    'deprecated off': `AllowDNSOnlyNodeCSR AllowInsecureKubeletCertificateSigningRequests
      AllowOverwriteTerminationGracePeriodSeconds GitRepoVolumeDriver
      InPlacePodVerticalScalingAllocatedStatus KMSv1 KubeletRegistrationGetOnExistsOnly
      LegacySidecarContainers SeparateCacheWatchRPC WindowsHostNetwork`,
    'deprecated off locked': `AllowServiceLBStatusOnNonLB WatchFromStorageWithoutResourceVersion`,
  },
  '1.34': {
    'alpha off': `ClearingNominatedNodeNameAfterBinding ContainerRestartRules DRAConsumableCapacity
      DRADeviceBindingConditions DRAExtendedResource EnvFiles HostnameOverride
      InPlacePodVerticalScalingExclusiveMemory NominatedNodeNameForExpectation PodCertificateRequest
      RelaxedServiceNameValidation`,
    'beta on': `DRAAdminAccess DRAPrioritizedList DRASchedulerFilterTimeout DetectCacheInconsistency
      ExternalServiceAccountTokenSigner KubeletPSI KubeletPodResourcesDynamicResources
      KubeletPodResourcesGet KubeletServiceAccountTokenForCredentialProviders ListFromCacheSnapshot
      MatchLabelKeysInPodTopologySpreadSelectorMerge PodLevelResources PodObservedGenerationTracking
      PreferSameTrafficDistribution PreventStaticPodAPIReferences SizeBasedListCostEstimate
      StatefulSetSemanticRevisionComparison StructuredAuthenticationConfigurationEgressSelector
      TokenRequestServiceAccountUIDValidation WatchList WindowsGracefulNodeShutdown`,
    'beta off': `MutableCSINodeAllocatableCount MutatingAdmissionPolicy SchedulerAsyncAPICalls`,
    'GA on': `DisableAllocatorDualWrite DynamicResourceAllocation VolumeAttributesClass`,
    'GA on locked': `APIServerTracing AnonymousAuthConfigurableEndpoints AuthorizeNodeWithSelectors
      AuthorizeWithSelectors ConsistentListFromCache JobPodReplacementPolicy
      KubeletCgroupDriverFromCRI KubeletTracing MultiCIDRServiceAllocator NodeSwap
      OrderedNamespaceDeletion PodLifecycleSleepAction PodLifecycleSleepActionAllowZero
      ProbeHostPodSecurityStandards RecoverVolumeExpansionFailure RelaxedDNSSearchValidation
      RelaxedEnvironmentVariableValidation ResilientWatchCacheInitialization SchedulerQueueingHints
      SeparateTaintEvictionController StreamingCollectionEncodingToJSON
      StreamingCollectionEncodingToProtobuf StructuredAuthenticationConfiguration WinDSR
      WinOverlay`,
    'deprecated on': `KubeletPodResourcesListUseActivePods`,
    removed: `DevicePluginCDIDevices ElasticIndexedJob LegacySidecarContainers
      PodDisruptionConditions StatefulSetStartOrdinal`,
  },
  '1.35': {
    'alpha off': `CloudControllerManagerWatchBasedRoutesReconciliation ConstrainedImpersonation
      DRADeviceTaintRules GangScheduling GenericWorkload InPlacePodLevelResourcesVerticalScaling
      MutablePVNodeAffinity MutablePodResourcesForSuspendedJobs
      MutableSchedulingDirectivesForSuspendedJobs NodeDeclaredFeatures
      RestartAllContainersOnContainerExits TaintTolerationComparisonOperators
      UserNamespacesHostNetworkSupport VolumeLimitScaling`,
    'beta on': `AuthorizePodWebsocketUpgradeCreatePermission CSIServiceAccountTokenSecrets
      ClearingNominatedNodeNameAfterBinding ContainerRestartRules
      DeploymentReplicaSetTerminatingReplicas EnvFiles HPAConfigurableTolerance HostnameOverride
      ImageVolume InOrderInformersBatchProcess KubeletCrashLoopBackOffMax
      KubeletEnsureSecretPulledImages MutableCSINodeAllocatableCount NominatedNodeNameForExpectation
      OpportunisticBatching PodTopologyLabelsAdmission
      StructuredAuthenticationConfigurationJWKSMetrics WatchListClient`,
    'beta off': `CRDObservedGenerationTracking MaxUnavailableStatefulSet PodCertificateRequest
      StorageVersionMigrator`,
    'GA on': `InformerResourceVersion`,
    'GA on locked': `DisableAllocatorDualWrite DynamicResourceAllocation ExecProbeTimeout
      ImageMaximumGCAge InPlacePodVerticalScaling JobManagedBy PodObservedGenerationTracking
      PreferSameTrafficDistribution SupplementalGroupsPolicy SystemdWatchdog`,
    'deprecated on locked': `AggregatedDiscoveryRemoveBetaType`,
    'deprecated off': `ChangeContainerStatusOnKubeletRestart`,
    'deprecated off locked': `AllowOverwriteTerminationGracePeriodSeconds`,
    removed: `AllowServiceLBStatusOnNonLB ComponentSLIs CronJobsScheduledAnnotation
      LoadBalancerIPMode PodIndexLabel ProbeHostPodSecurityStandards SizeMemoryBackedVolumes
      StatefulSetAutoDeletePVC StrictCostEnforcementForVAP StrictCostEnforcementForWebhooks
      UserNamespacesPodSecurityStandards`,
  },
  '1.36': {
    'alpha off': `CRIListStreaming ControllerManagerReleaseLeaderElectionLockOnExit
      DRAListTypeAttributes DRANodeAllocatableResources DRAResourcePoolStatus
      DRAWorkloadResourceClaims ImageVolumeWithDigest ManifestBasedAdmissionControlConfig
      NativeHistograms PersistentVolumeClaimUnusedSinceTime PodLevelResourceManagers PodsAPI
      ShardedListAndWatch TopologyAwareWorkloadScheduling WorkloadAwarePreemption WorkloadWithJob`,
    'beta on': `AtomicFIFO CRDObservedGenerationTracking ClientsAllowCARotation
      ClientsAllowTLSCacheGC ComponentFlagz ComponentStatusz ConstrainedImpersonation
      DRAConsumableCapacity DRADeviceBindingConditions DRADeviceTaints DRAExtendedResource
      DRAPartitionableDevices DRAResourceClaimGranularStatusAuthorization DeclarativeValidationBeta
      ExtendWebSocketsToKubelet InPlacePodLevelResourcesVerticalScaling
      InPlacePodVerticalScalingInitContainers MutablePodResourcesForSuspendedJobs
      MutableSchedulingDirectivesForSuspendedJobs NodeDeclaredFeatures PLEGOnDemandRelist
      RelaxedServiceNameValidation ReloadKubeletClientCAFile ResourceHealthStatus
      ResourceHealthStatusMessage RestartAllContainersOnContainerExits
      StaleControllerConsistencyDaemonSet StaleControllerConsistencyJob
      StaleControllerConsistencyReplicaSet StaleControllerConsistencyStatefulSet
      StrictIPCIDRValidation UnknownVersionInteroperabilityProxy UnlockWhileProcessingFIFO
      WatchCacheInitializationPostStartHook`,
    'beta off': `DRADeviceTaintRules`,
    'GA on': `AllowServiceExternalIPs CustomCPUCFSQuotaPeriod DRAPrioritizedList
      MutatingAdmissionPolicy`,
    'GA on locked': `CSIServiceAccountTokenSecrets DRAAdminAccess DeclarativeValidation
      ExternalServiceAccountTokenSigner ImageVolume InOrderInformers KubeletFineGrainedAuthz
      KubeletPSI KubeletPodResourcesDynamicResources KubeletPodResourcesGet
      MutableCSINodeAllocatableCount NodeLogQuery ProcMountType SELinuxChangePolicy
      SELinuxMountReadWriteOncePod TopologyManagerPolicyOptions UserNamespacesSupport
      VolumeAttributesClass`,
    'deprecated on': `DisableCPUQuotaWithExclusiveCPUs ServiceCIDRStatusFieldWiping`,
    'deprecated on locked': `DisableNodeKubeProxyVersion`,
    'deprecated off': `DeclarativeValidationTakeover`,
    'deprecated off locked': `GitRepoVolumeDriver SeparateCacheWatchRPC`,
    removed: `CSIMigrationPortworx HonorPVReclaimPolicy InPlacePodVerticalScalingAllocatedStatus
      InTreePluginPortworxUnregister MemoryManager ServiceTrafficDistribution
      StructuredAuthorizationConfiguration TopologyAwareHints
      WatchFromStorageWithoutResourceVersion`,
  },
  '1.37': {
    'alpha off': `APIServerWebhookAuthenticationToken AtomicWriteVolumeUserFields CompositePodGroup
      ConsistentListFromCacheSkipTimeoutFallback DRADerivedAttributes DRADeviceCompatibilityGroups
      DRAOptionalNodeOperations DRAPartitionableDevicesType DefaultPodSysctls EmptyDirVolumeMode
      EvictionRequestAPI GRPCContainerProbeTLS H2CContainerProbe
      InPlacePodVerticalScalingMemoryBackedVolumes InPlacePodVerticalScalingSchedulerPreemption
      InterPodAffinityHostnameFastPath KubeProxyNFTablesLocalhostNodePorts
      KubeletAllocatedPodsEndpoint NodeLifecycleConditions PodGroupPreemptionPolicy
      SchedulerPreQueueingHints StatefulSetRecreateStrategy VolumeBindMountOptions`,
    'beta on': `AllowUnsafeMalformedObjectDeletion ConcurrentWatchObjectDecode EtcdRangeStream
      ExcludeAdmissionWebhookVirtualResources HPAGeneration HPAOptimizedSelectorStore HPAScaleToZero
      HugepageAwareEviction KubeletInUserNamespace ManifestBasedAdmissionControlConfig
      MaxUnavailableStatefulSet MemoryQoS NFTablesNetlink NativeHistograms
      NodeControllerLeaseCircuitBreaker PersistentVolumeClaimUnusedSinceTime
      PodLevelResourcesFixDefaulting PodLevelResourcesFixKubeletQOSClass PodsAPI
      StaleControllerConsistencyHPA StorageCapacityScoring VolumeLimitScaling WatchListCompression
      WebhookRoundTripLoadBalancing`,
    'beta off': `DRAFractionalCapacityRange DRAWorkloadResourceClaims GenericWorkload
      PodAndContainerStatsFromCRI PodLevelResourceManagers`,
    'GA on': `ClusterTrustBundle ClusterTrustBundleProjection DRADeviceTaintRules DRADeviceTaints
      PodCertificateRequest SELinuxMount StorageVersionMigrator`,
    'GA on locked': `DRAExtendedResource DRAPrioritizedList DRAResourceClaimDeviceStatus
      HPAConfigurableTolerance HostnameOverride InPlacePodVerticalScalingInitContainers
      NodeDeclaredFeatures PLEGOnDemandRelist PodReadyToStartContainersCondition
      RelaxedServiceNameValidation WatchCacheInitializationPostStartHook`,
    'deprecated on': `KubeProxyIPVS`,
    'deprecated on locked': `DisableCPUQuotaWithExclusiveCPUs`,
    'deprecated off locked': `DeclarativeValidationTakeover`,
    removed: `APIServerTracing AnonymousAuthConfigurableEndpoints AnyVolumeDataSource
      AuthorizeNodeWithSelectors AuthorizeWithSelectors BtreeWatchCache ConsistentListFromCache
      GangScheduling JobBackoffLimitPerIndex JobPodReplacementPolicy JobSuccessPolicy
      LogarithmicScaleDown OrderedNamespaceDeletion PodLifecycleSleepAction
      PodLifecycleSleepActionAllowZero PreventStaticPodAPIReferences RelaxedDNSSearchValidation
      ResilientWatchCacheInitialization RetryGenerateName SchedulerQueueingHints SidecarContainers
      StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf
      StructuredAuthenticationConfiguration WorkloadAwarePreemption`,
  },
};

/** The gates that a gate needs, except those that are locked on. */
export const gateDependencies: Readonly<Record<string, readonly string[]>> = {
  ClusterTrustBundleProjection: ['ClusterTrustBundle'],
  CompositePodGroup: ['GenericWorkload', 'TopologyAwareWorkloadScheduling'],
  DRADeviceBindingConditions: ['DRAResourceClaimDeviceStatus'],
  DRADeviceCompatibilityGroups: ['DRAPartitionableDevices'],
  DRADeviceTaintRules: ['DRADeviceTaints'],
  DRAFractionalCapacityRange: ['DRAConsumableCapacity'],
  DRAPartitionableDevicesType: ['DRAPartitionableDevices', 'DRAResourcePoolStatus'],
  DRAResourceClaimGranularStatusAuthorization: ['DRAResourceClaimDeviceStatus'],
  DRAWorkloadResourceClaims: ['GenericWorkload'],
  DeclarativeValidationTakeover: ['DeclarativeValidation'],
  ExtendWebSocketsToKubelet: ['NodeDeclaredFeatures'],
  GangScheduling: ['GenericWorkload'],
  GracefulNodeShutdownBasedOnPodPriority: ['GracefulNodeShutdown'],
  InPlacePodLevelResourcesVerticalScaling: ['NodeDeclaredFeatures', 'PodLevelResources'],
  InPlacePodVerticalScalingInitContainers: ['NodeDeclaredFeatures'],
  MatchLabelKeysInPodTopologySpreadSelectorMerge: ['MatchLabelKeysInPodTopologySpread'],
  NodeControllerLeaseCircuitBreaker: ['AtomicFIFO'],
  PodGroupPreemptionPolicy: ['GenericWorkload'],
  PodLevelResourceManagers: ['PodLevelResources'],
  PodLevelResourcesFixDefaulting: ['PodLevelResources'],
  PodLevelResourcesFixKubeletQOSClass: ['PodLevelResources'],
  ProcMountType: ['UserNamespacesSupport'],
  ResourceHealthStatusMessage: ['ResourceHealthStatus'],
  RestartAllContainersOnContainerExits: ['ContainerRestartRules', 'NodeDeclaredFeatures'],
  StaleControllerConsistencyDaemonSet: ['AtomicFIFO'],
  StaleControllerConsistencyHPA: ['AtomicFIFO'],
  StaleControllerConsistencyJob: ['AtomicFIFO'],
  StaleControllerConsistencyReplicaSet: ['AtomicFIFO'],
  StaleControllerConsistencyStatefulSet: ['AtomicFIFO'],
  StorageVersionAPI: ['APIServerIdentity'],
  TopologyAwareWorkloadScheduling: ['GenericWorkload'],
  UnknownVersionInteroperabilityProxy: ['APIServerIdentity'],
  UserNamespacesHostNetworkSupport: ['UserNamespacesSupport'],
  WindowsGracefulNodeShutdown: ['GracefulNodeShutdown'],
  WorkloadAwarePreemption: ['GangScheduling'],
  WorkloadWithJob: ['GenericWorkload'],
};
