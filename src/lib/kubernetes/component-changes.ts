/**
 * The feature gates and the control plane's flags that each release changed.
 *
 * Simplified (kubeadm): The components know the feature gates of 1.34, and the later ones that the
 * release notes name. They still accept a gate that was locked or removed after 1.33.
 */
import { differences } from './differences.ts';
import type { SettingsChange } from './release-settings.ts';
import { type Minor, minors } from './releases.ts';

/** The new gates and new defaults. A gate without a value is reported whenever it is set. */
const gates: Partial<Record<Minor, Omit<SettingsChange, 'since'>>> = {
  '1.34': {
    simulated: `bool ClearingNominatedNodeNameAfterBinding=false ContainerRestartRules=false
bool DRAAdminAccess=true DRAConsumableCapacity=false DRADeviceBindingConditions=false
bool DRAExtendedResource=false DRAPrioritizedList=true DRASchedulerFilterTimeout=true
bool DetectCacheInconsistency=true DisableAllocatorDualWrite=true EnvFiles=false
bool ExternalServiceAccountTokenSigner=true HostnameOverride=false
bool InPlacePodVerticalScalingExclusiveMemory=false KubeletPSI=true
bool KubeletPodResourcesDynamicResources=true KubeletPodResourcesGet=true
bool KubeletServiceAccountTokenForCredentialProviders=true ListFromCacheSnapshot=true
bool MatchLabelKeysInPodTopologySpreadSelectorMerge=true
bool NominatedNodeNameForExpectation=false PodCertificateRequest=false
bool PreferSameTrafficDistribution=true PreventStaticPodAPIReferences=true
bool RelaxedServiceNameValidation=false SchedulerAsyncAPICalls=false
bool SizeBasedListCostEstimate=true StatefulSetSemanticRevisionComparison=true
bool StructuredAuthenticationConfigurationEgressSelector=true
bool TokenRequestServiceAccountUIDValidation=true WindowsGracefulNodeShutdown=true`,
  },
  '1.35': {
    simulated: `bool KubeletCrashLoopBackOffMax=true KubeletEnsureSecretPulledImages=true
bool PodTopologyLabelsAdmission=true`,
    notSimulated: `bool AuthorizePodWebsocketUpgradeCreatePermission CRDObservedGenerationTracking
bool CSIServiceAccountTokenSecrets ChangeContainerStatusOnKubeletRestart
bool ClearingNominatedNodeNameAfterBinding ConstrainedImpersonation
bool DRADeviceTaintRules GangScheduling GenericWorkload
bool InPlacePodLevelResourcesVerticalScaling MutablePodResourcesForSuspendedJobs
bool MutableSchedulingDirectivesForSuspendedJobs NodeDeclaredFeatures
bool RestartAllContainersOnContainerExits TaintTolerationComparisonOperators
bool UserNamespacesHostNetworkSupport VolumeLimitScaling`,
  },
  '1.36': {
    simulated: `bool MutatingAdmissionPolicy=true RelaxedServiceNameValidation=true
bool StrictIPCIDRValidation=true`,
    notSimulated: `bool AtomicFIFO ClientsAllowCARotation ClientsAllowTLSCacheGC DRAListTypeAttributes
bool DRAResourceClaimGranularStatusAuthorization DRAResourcePoolStatus
bool DRAWorkloadResourceClaims ExtendWebSocketsToKubelet
bool ManifestBasedAdmissionControlConfig NativeHistograms PLEGOnDemandRelist
bool PersistentVolumeClaimUnusedSinceTime PodLevelResourceManagers
bool ReloadKubeletClientCAFile ServiceCIDRStatusFieldWiping
bool StaleControllerConsistencyDaemonSet StaleControllerConsistencyJob
bool TopologyAwareWorkloadScheduling WorkloadAwarePreemption`,
  },
  '1.37': {
    simulated: `bool HPAScaleToZero=true`,
    notSimulated: `bool APIServerWebhookAuthenticationToken AtomicWriteVolumeUserFields
bool CompositePodGroup ConsistentListFromCacheSkipTimeoutFallback
bool DRADeviceCompatibilityGroups DefaultPodSysctls EtcdRangeStream
bool ExcludeAdmissionWebhookVirtualResources HPAOptimizedSelectorStore
bool HugepageAwareEviction InPlacePodVerticalScalingInitContainers
bool InPlacePodVerticalScalingMemoryBackedVolumes InterPodAffinityHostnameFastPath
bool KubeProxyIPVS KubeletAllocatedPodsEndpoint NFTablesNetlink
bool PodGroupPreemptionPolicy SchedulerPreQueueingHints WatchListCompression
bool WebhookRoundTripLoadBalancing`,
  },
};

/** A difference with a capital letter is a feature gate, which is on by default from its release. */
export const featureGateChanges: readonly SettingsChange[] = minors.slice(1).map((since) => {
  const enabled = Object.entries(differences)
    .filter(([name, minor]) => minor === since && /^[A-Z]/.test(name))
    .map(([name]) => `${name}=true`);
  return {
    ...gates[since],
    since,
    simulated: `${gates[since]?.simulated ?? ''}\nbool ${enabled.join(' ')}`,
  };
});

/** Returns the changes to the flags that all three components have. */
const sharedFlagChanges = (): readonly SettingsChange[] => [
  { since: '1.35', notSimulated: 'list min-compatibility-version' },
  { since: '1.36', notSimulated: 'list tls-curve-preferences' },
];

/** The changes to the flags of the control plane's components, by program. */
export const controlPlaneFlagChanges: Readonly<Record<string, readonly SettingsChange[]>> = {
  'kube-apiserver': [
    {
      since: '1.34',
      notSimulated: `duration coordinated-leadership-lease-duration
duration coordinated-leadership-renew-deadline coordinated-leadership-retry-period`,
    },
    ...sharedFlagChanges(),
  ],
  'kube-controller-manager': [
    ...sharedFlagChanges(),
    { since: '1.36', notSimulated: 'int concurrent-resourceclaim-syncs' },
    {
      since: '1.37',
      notSimulated: 'int concurrent-disruption-syncs',
      removed: 'concurrent-service-syncs',
    },
  ],
  'kube-scheduler': sharedFlagChanges(),
};
