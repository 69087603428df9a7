/** The causes of problems with Pods, workloads, their configuration and their storage. */

type Texts<Name extends string> = Readonly<Record<Name, string>>;

/** The workload whose template defines a Pod, or else the Pod itself. */
export type Origin = Texts<'ownerKind' | 'owner'>;

type OfContainer<Name extends string = never> = Origin & Texts<'container' | Name>;

type OfNfsMount = Texts<'node' | 'server' | 'path' | 'options'>;

/** A value that is not known or does not apply is empty. */
export interface WorkloadCauses {
  imageNameInvalid: Texts<'image'>;
  imageUnknown: Texts<'image' | 'near'>;
  imageTagUnknown: Texts<'image' | 'tag' | 'near'>;
  imageNotPushed: Texts<'image' | 'machine'> & {
    readonly remedy: 'push' | 'login' | 'rename' | 'load';
  };
  imageNotSimulated: Texts<'image'>;
  addonReleaseNotSimulated: Texts<'image' | 'addon'>;
  imageNeverPulled: Texts<'image' | 'node'> & { readonly isDesktop: boolean };
  imageOnlyOnNode: Origin & Texts<'image' | 'node'>;
  imageNeedsCredentials: Texts<'registry'>;
  imageCredentialsRefused: Texts<'registry' | 'secret'>;
  registryUnreachable: Texts<'registry' | 'node' | 'message'>;

  requiredObjectMissing: Texts<'kind' | 'name' | 'near' | 'elsewhere'>;
  requiredKeyMissing: Texts<'kind' | 'name' | 'key' | 'found'>;
  configurationOutdated: Texts<'source' | 'name' | 'via'>;
  secretEndsWithNewline: Texts<'source' | 'key' | 'name'>;
  dataOutsideVolume: Texts<'container' | 'dataPath' | 'mountPath'>;

  executableNotFound: OfContainer<'executable'>;
  /** The finding's guess says why. */
  worksAsStandIn: Texts<'container'>;
  postStartFails: Texts<'container'>;
  programEnds: Texts<'container'>;
  programThrows: Texts<'container' | 'error' | 'file' | 'line'>;
  programFails: Texts<'container' | 'code' | 'line'>;
  /** `field` names the command, probe or hook. It is empty for what the container's program did. */
  limitOfKubarium: Texts<'container' | 'field' | 'message'>;
  containersSharePort: Texts<'container' | 'port'>;
  memoryLimitExceeded: OfContainer<'limit'>;
  memoryLimitUnit: Origin & Texts<'limit'>;
  memoryVolumeFillsLimit: OfContainer<'limit' | 'size'>;
  rootNotAllowed: OfContainer;
  capabilityUnknown: OfContainer<'name' | 'near'>;
  initWaitsForService: Texts<'container' | 'name' | 'namespace'>;
  initStillRuns: Texts<'container'>;
  probePortClosed: OfContainer<'probe' | 'wanted' | 'found'>;
  probeGetsError: Texts<'container' | 'probe' | 'path' | 'status'>;
  probeTooEarly: Texts<'container' | 'probe' | 'port'>;
  probeThrottled: OfContainer<'probe' | 'limit'>;
  probeWaitsForCpu: OfContainer<'probe' | 'node'>;
  probeFails: Texts<'container' | 'probe' | 'message'> & { readonly isOutput: boolean };

  schedulerHasNotBound: Texts<'name' | 'pod'>;
  schedulerNameUnserved: Texts<'name'>;
  schedulingGated: Texts<'gates'>;
  noNodeHasLabels: Texts<'wanted' | 'found'>;
  taintNotTolerated: Texts<'taint' | 'nodes'>;
  tolerationDiffers: Texts<'taint' | 'nodes' | 'field' | 'wanted' | 'found'>;
  suitableNodesCordoned: Texts<'nodes'>;
  requestTooLarge: Texts<'resource' | 'wanted' | 'free'>;
  volumeOnOtherNode: Texts<'volume'>;
  placementRuleUnmet: Texts<'field'>;
  nodesFull: object;

  claimWithoutClass: Texts<'found'>;
  claimClassUnknown: Texts<'wanted' | 'found'>;
  claimWithoutProvisioner: Texts<'storageClass' | 'provisioner'>;
  claimWithoutVolume: Texts<'wanted'>;
  claimDiffersFromVolume: Texts<'volume' | 'field' | 'wanted' | 'found'>;
  claimVolumeReleased: Texts<'volume'>;
  claimVolumeTaken: Texts<'volume' | 'claim'>;
  provisioningFails: Texts<'message'>;
  diskInOtherZone: Texts<'claim' | 'zone'> & {
    readonly why: 'noNode' | 'placement' | 'otherDisk' | 'cordoned' | 'full';
  };
  diskHeldByOldPod: Texts<'claim' | 'node' | 'pod' | 'owner'>;
  diskHeldByOtherPod: Texts<'claim' | 'node' | 'pod'>;
  diskOnDeadNode: Texts<'claim' | 'node' | 'pod'> & { readonly isDeleted: boolean };
  statefulPodOnDeadNode: Texts<'claim' | 'node' | 'pod'>;
  diskAttachFails: Texts<'claim' | 'message'>;
  diskWithoutAttacher: Texts<'claim' | 'driver'>;
  nfsClientMissing: OfNfsMount;
  nfsAccessDenied: OfNfsMount;
  nfsDirectoryMissing: OfNfsMount;
  nfsServerRefuses: OfNfsMount;
  nfsServerUnreachable: OfNfsMount;
  nfsOptionInvalid: OfNfsMount;

  quotaExceeded: Texts<'quota' | 'resource' | 'wanted' | 'used' | 'hard'>;
  quotaNeedsResources: Origin & Texts<'quota' | 'resources'>;
  podSecurityRefuses: Origin & Texts<'level' | 'reasons'>;
  webhookRefuses: Texts<'webhook' | 'message'>;
  webhookIsDown: Texts<'webhook' | 'service'>;
  admissionRefuses: Texts<'by' | 'message'>;

  rolloutPaused: object;
  noReplicasWanted: object;
  daemonSetMatchesNoNode: Texts<'wanted'>;
  statefulPodOutdated: Origin;
  jobSuspended: object;
  jobFailed: Texts<'field' | 'value'>;
  jobKeptRunning: Texts<'container' | 'finished'>;
  autoscalerWithoutMetrics: object;
  autoscalerWithoutRequest: OfContainer<'resource'>;
  budgetBlocksDrain: Texts<'node' | 'wanted' | 'found'>;
}
