/** The differences between releases of Kubernetes, each with the release that introduced it. */
import { type Minor, minorNumberOf } from './releases.ts';

export const differences = {
  // The API's kinds and fields are generated: see api/schema/structure.json. These are the feature
  // gates of fields, by their real names. Before its release, the API server drops the field.
  /** A Pod's `resourceClaims`. */
  DynamicResourceAllocation: '1.34',
  /** A Pod's own `resources`. */
  PodLevelResources: '1.34',
  /** `observedGeneration` in a Pod's status. */
  PodObservedGenerationTracking: '1.34',
  /** A volume's `volumeAttributesClassName`. */
  VolumeAttributesClass: '1.34',
  /** A container's `restartPolicyRules`. */
  ContainerRestartRules: '1.35',
  /** `status.terminatingReplicas`. */
  DeploymentReplicaSetTerminatingReplicas: '1.35',
  /** A variable's `fileKeyRef`. */
  EnvFiles: '1.35',
  /** A Pod's `hostnameOverride`. */
  HostnameOverride: '1.35',
  /** An autoscaler's `tolerance`. */
  HPAConfigurableTolerance: '1.35',
  /** Volumes of the type `image`. */
  ImageVolume: '1.35',
  /** A CSIDriver's `nodeAllocatableUpdatePeriodSeconds`. */
  MutableCSINodeAllocatableCount: '1.35',
  /** Devices that several claims share. */
  DRAConsumableCapacity: '1.36',
  /** A device's `bindingConditions`. */
  DRADeviceBindingConditions: '1.36',
  /** A device's `taints`. */
  DRADeviceTaints: '1.36',
  /** A DeviceClass's `extendedResourceName`. */
  DRAExtendedResource: '1.36',
  /** A ResourceSlice's `sharedCounters`. */
  DRAPartitionableDevices: '1.36',
  /** `resources` in a Pod's status. */
  InPlacePodLevelResourcesVerticalScaling: '1.36',
  /** A node's `declaredFeatures`. */
  NodeDeclaredFeatures: '1.36',
  /** A container's `allocatedResourcesStatus`. */
  ResourceHealthStatus: '1.36',
  /** A projected `clusterTrustBundle`. */
  ClusterTrustBundleProjection: '1.37',
  /** A StatefulSet's `maxUnavailable`. The real 1.35.0 also had it, until a regression. */
  MaxUnavailableStatefulSet: '1.37',
  /** A projected `podCertificate`. */
  PodCertificateRequest: '1.37',
  /** A CSIDriver's `preventPodSchedulingIfMissing`. */
  VolumeLimitScaling: '1.37',

  // The API server
  /** Validation errors show values as JSON. */
  jsonInErrors: '1.34',
  /** Validation errors no longer repeat the field's name. */
  terseValidationErrors: '1.34',
  /** A StatefulSet's Pod spec and claim templates are validated. */
  statefulSetValidatesTemplates: '1.34',
  /** The `apiVersion` of a HorizontalPodAutoscaler's target is validated. */
  scaleTargetNeedsGroup: '1.34',
  /** Fields that a headless Service ignores cause warnings. */
  headlessServiceWarnings: '1.34',
  /** Errors say "label key" for "qualified name", and count a label's length in bytes. */
  labelKeyErrors: '1.35',
  /** A custom resource's failed CEL rule shows the value instead of its type. */
  ruleErrorsShowValue: '1.35',
  /** `trafficDistribution: PreferClose` causes a deprecation warning. */
  preferCloseWarning: '1.35',
  /** A Service's `externalIPs` cause a deprecation warning. */
  externalIpsWarning: '1.36',
  /** Addresses such as `010.0.0.5` and `10.0.0.5/24` are invalid. */
  strictAddresses: '1.36',
  /** A Service's name may start with a digit. */
  relaxedServiceNames: '1.36',
  /** The FlowSchemas for leader election by Endpoints are gone. */
  fewerFlowSchemas: '1.34',
  /** `get serviceaccounts` has no SECRETS column. */
  noSecretsColumn: '1.35',
  /** `get nodes -o wide` adds the architecture to the kernel's version. */
  kernelShowsArchitecture: '1.36',
  /** `get ingressclasses` marks the default class. */
  ingressClassShowsDefault: '1.36',
  /** `get storageclasses` marks only the newest of several default classes. */
  oneDefaultStorageClass: '1.37',
  /** `get crds` shows the scope and the versions. */
  definitionColumns: '1.37',
  /** The default roles cover ResourceClaims and VolumeAttributesClasses. */
  resourceClaimRoles: '1.34',
  /** The roles `view`, `edit` and `system:node` cover the group events.k8s.io. */
  eventsGroupRoles: '1.35',
  /** The controller for device taints has a default role. Others cover claim bindings and /flagz. */
  deviceTaintRoles: '1.36',
  /** The default roles cover Pod certificates, trust bundles, migrations and unused claims. */
  podCertificateRoles: '1.37',
  /** A ResourceQuota can have the scope VolumeAttributesClass. */
  attributesClassScope: '1.34',
  /** Every component refuses a feature gate that needs a disabled one. */
  checksGateDependencies: '1.35',
  /** An AuthenticationConfiguration can have the version `v1`. */
  stableAuthenticationConfig: '1.34',
  /** exec, attach and port-forward need the verb `create`, also over WebSockets. */
  streamsNeedCreate: '1.35',
  /** A rule of an audit Policy can have `group: "*"`. */
  auditGroupWildcard: '1.36',

  // The scheduler, the controllers, the kubelet and kube-proxy
  /** FailedScheduling says `untolerated taint(s)`, without the key. */
  schedulerHidesTaints: '1.34',
  /** The DynamicResources plugin adds its result to FailedScheduling, before preemption. */
  claimsPostFilter: '1.34',
  /** That plugin no longer says `no new claims to deallocate`. */
  quietClaimsPostFilter: '1.37',
  /** The Created and Started Events name the container only in their field path. */
  eventsOmitContainerName: '1.35',
  /** The Pulled Event of a present image ends in `and can be accessed by the pod`. */
  imageAccessInEvent: '1.35',
  /** NodeResourcesBalancedAllocation scores how a Pod changes the balance, from 50 to 100. */
  balanceScoresChange: '1.36',
  /** Binding a Pod clears its `nominatedNodeName`. */
  bindingClearsNomination: '1.35',
  /** A Pod gets the zone and region labels of its node. */
  podTopologyLabels: '1.35',
  /** `kubectl describe node` counts Pod-level resources. */
  describeNodeCountsPodResources: '1.36',
  /** An empty `spec.resources` no longer makes a Pod BestEffort. */
  emptyPodResourcesIgnored: '1.37',
  /** A resize may lower a memory limit without a restart, though not below the usage. */
  resizeLowersMemory: '1.34',
  /** A sidecar can be resized. Upstream has this earlier, but stored sessions do not. */
  sidecarResize: '1.34',
  /** Other init containers can be resized too. */
  initContainerResize: '1.36',
  /** The kubelet records ResizeCompleted. */
  resizeCompletedEvent: '1.34',
  /** The kubelet also records that a resize starts, waits or fails. */
  resizeProgressEvents: '1.35',
  /** The API server rejects a resize that is larger than the node. */
  resizeAdmission: '1.36',
  /** A restart rule may have the action RestartAllContainers. */
  restartAllContainers: '1.36',
  /** The kubelet's `crashLoopBackOff.maxContainerRestartPeriod` needs no feature gate. */
  crashLoopBackOffMax: '1.35',
  /** An image volume needs its reference in a template too, not only in a Pod. */
  templateImageReference: '1.37',
  /** A suspended Job loses its start time, and its containers' resources may change. */
  mutableSuspendedJobs: '1.36',
  /** A bound PersistentVolumeClaim has the condition Unused. */
  unusedClaimCondition: '1.37',
  /** The Event of a Pod whose volume is on another node says `Waiting for detach`, not `Multi-Attach error`. */
  waitingForDetachEvent: '1.37',
  /** An autoscaler reports memory in Ki or Mi. */
  autoscalerBinaryMemory: '1.34',
  /** An autoscaler may have `minReplicas: 0`, and reports the condition ScaledToZero. */
  autoscalerScalesToZero: '1.37',
  /** A new or changed autoscaler is reconciled at once. */
  autoscalerSyncsAtOnce: '1.37',
  /** `trafficDistribution` may be PreferSameZone or PreferSameNode, and is simulated. */
  preferSameTraffic: '1.34',
  /** kube-proxy warns that the mode `ipvs` is deprecated. */
  proxyDeprecatesIpvs: '1.35',
  /** kube-proxy says when `ipvs` ends, and warns if no mode is set. */
  proxyAnnouncesModeChanges: '1.37',
  /** The API server drops a container's `restartPolicy` while its gate is off, and does not reject it. */
  dropsContainerRestartPolicy: '1.34',
  /** A restarted kubelet keeps containers started and ready until a probe fails. */
  kubeletRestartKeepsReadiness: '1.35',
  /** The kubelet refuses a static Pod that refers to API objects. 1.37 removes the gate. */
  PreventStaticPodAPIReferences: '1.34',
  /** FreeDiskSpaceFailed says how full the disk is. */
  imageGcNamesUsage: '1.35',
  /** A StatefulSet's Events start with a capital: `Create Pod`. */
  statefulSetEventsCapitalized: '1.35',
  /** A StatefulSet with OnDelete updates its `currentRevision` too. */
  onDeleteCompletesRevision: '1.37',

  // kubectl's commands and flags
  /** `autoscale` has `--cpu` and `--memory`, and `--cpu-percent` is deprecated. */
  autoscaleTargetFlags: '1.34',
  /** `api-resources` prints JSON and YAML. */
  apiResourcesPrintsObjects: '1.34',
  /** `top` has `--show-swap`. */
  topShowsSwap: '1.34',
  /** kubectl reads preferences from a kuberc file, and has `--kuberc`. */
  kubercFile: '1.34',
  /** `explain` has `-o`. Upstream also added it to older patch releases that are not simulated. */
  explainOutputShorthand: '1.34',
  /** `KUBECTL_KYAML=true` turns on `-o kyaml`. */
  kyamlSwitch: '1.34',
  /** `-o kyaml` is on by default. */
  kyamlOutput: '1.35',
  /** `config set-context` has `-n`. */
  setContextShorthand: '1.35',
  /** Every command has `--as-user-extra`. */
  impersonatesUserExtra: '1.35',
  /** `alpha kuberc` shows and changes the kuberc file. */
  alphaKubercCommand: '1.35',
  /** `alpha kuberc` becomes `kuberc`, and sets the policy for credential plugins. */
  kubercCommand: '1.36',
  /** The default profile of `debug` is `general`. */
  debugGeneralProfile: '1.36',
  /** `explain` has `-R`. */
  explainRecursiveShorthand: '1.36',
  /** `wait` accepts `--for` several times. */
  waitForSeveral: '1.36',
  /** `attach` and `run` have `--detach-keys`. */
  detachKeys: '1.36',
  /** `diff` has `--show-secrets`. */
  diffShowsSecrets: '1.36',
  /** `describe` of several objects omits their Events by default. */
  describeOmitsEvents: '1.36',
  /** An unknown command such as `ls` or `inspect` gets a suggestion. */
  suggestsForDockerCommands: '1.36',
  /** `explain` has `--max-depth`. */
  explainMaxDepth: '1.37',
  /** `run --filename` is deprecated. */
  runFilenameDeprecated: '1.37',
  /** `annotate --filename` reads subdirectories by default. */
  annotateRecurses: '1.37',
  /** `KUBECTL_KYAML=false` no longer turns off `-o kyaml`. */
  kyamlSwitchRemoved: '1.37',

  // kubectl
  /** `delete` prints `deleted from default namespace`. */
  deleteNamesNamespace: '1.34',
  /** `delete -i` asks `(y/N)`. */
  deletePromptDefaultsToNo: '1.34',
  /** Objects that kubectl or the API server generates have no `creationTimestamp: null`. */
  generatedOmitsTimestamp: '1.34',
  /** kubectl writes a kubeconfig without `preferences: {}`. */
  configOmitsPreferences: '1.34',
  /** Attaching warns that the session ends up in the container's log. */
  attachWarnsOfLogs: '1.34',
  /** `debug node/…` labels its Pod. */
  debugLabelsNodePod: '1.34',
  /** `describe` prints the names of a container's ports. */
  describeNamesPorts: '1.34',
  /** `describe service` prints the traffic distribution. */
  describeTrafficDistribution: '1.34',
  /** The skew warning of `version` starts with `Warning:`, and obeys `--warnings-as-errors`. */
  skewIsWarning: '1.34',
  /** `get --watch` obeys `--ignore-not-found`. */
  watchIgnoresNotFound: '1.34',
  /** `autoscale -n` puts the namespace into the generated object. */
  autoscaleSetsNamespace: '1.35',
  /** `describe` starts an event's message with its field path. */
  describeEventFieldPath: '1.35',
  /** `describe serviceaccount` no longer reads Secrets. */
  describeOmitsTokens: '1.35',
  /** `describe` of a custom resource prints `podCIDR` as `Pod Cidr`. */
  describeLowersAcronyms: '1.35',
  /** A kuberc file may have a policy for credential plugins. */
  kubercPluginPolicy: '1.35',
  /** The variable `KUBERC` names the kuberc file. Before, only `KUBERC=off` has an effect. */
  kubercVariable: '1.35',
  /** `scale` reports a missing object as other commands do. */
  scaleReportsNotFound: '1.35',
  /** `apply --dry-run=client` merges the file with the live object. */
  applyPatchesLocally: '1.36',
  /** The error for a wrong container lists the Pod's containers. */
  containerErrorListsNames: '1.36',
  /** `describe service` prints a port's application protocol. */
  describeAppProtocol: '1.36',
  /** `describe` of a custom resource prints `podCIDRs` as `Pod CIDRs`. */
  describeKeepsAcronyms: '1.36',
  /** `describe node` has no kube-proxy version. */
  describeOmitsKubeProxy: '1.36',
  /** `describe cronjob` prints the time zone. */
  describeTimeZone: '1.36',
  /** `drain` no longer prints `cannot delete cannot delete`. */
  drainErrorNotRepeated: '1.36',
  /** `label` prints `modified` if it both sets and removes labels. */
  labelReportsModified: '1.36',
  /** `logs -f` waits for a container that has not started. */
  logsFollowRetries: '1.36',
  /** The command to resume a session has `-n`, and is printed for every restart policy. */
  reattachNamesNamespace: '1.36',
  /** `run -i` prints what the container logged before kubectl attached. */
  runPrintsEarlierLogs: '1.36',
  /** `scale -o` prints the new number of replicas. */
  scalePrintsNewReplicas: '1.36',
  /** `rollout undo` warns about an object that `apply` manages. */
  undoWarnsAfterApply: '1.36',
  /** `describe` prints `failureThreshold=3` for `#failure=3`. */
  describeProbeThresholds: '1.37',
  /** `describe statefulset` prints the Service's name and two policies. */
  describeStatefulSetPolicies: '1.37',
  /** `exec` refuses a second argument before `--`. */
  execRefusesExtraArguments: '1.37',
  /** `get` refuses `-L` with custom columns. */
  labelColumnsNeedTable: '1.37',
  /** A plugin finds kubectl's path in `KUBECTL_PATH`. */
  pluginsGetKubectlPath: '1.37',
  /** `run` and `set resources` have reworded errors, and `run --expose` prints the Pod first. */
  generatorsRemoved: '1.37',

  // kubeadm, etcd and the packages
  /** Installing the deb package neither starts nor restarts the kubelet. Stored marks need the opposite before. */
  packageLeavesKubeletStopped: '1.34',
  /** kubeadm starts errors with `error:`, and prints failed preflight checks before them. */
  kubeadmErrorPrefix: '1.34',
  /** kubeadm corrects several messages, and prints invalid values as JSON. */
  kubeadmRewordedMessages: '1.34',
  /** kubeadm's files have no `creationTimestamp: null` and no `preferences: {}`. */
  kubeadmOmitsEmptyFields: '1.34',
  /** kubeadm has `--vmodule` instead of `--add-dir-header` and `--skip-headers`. */
  kubeadmLogFlags: '1.34',
  /** kubeadm accepts the `encryptionAlgorithm` ECDSA-P384. */
  kubeadmP384: '1.34',
  /** The probes of the static Pods and of CoreDNS use named ports. */
  namedProbePorts: '1.34',
  /** The CRI socket is in instance-config.yaml, not in a kubelet flag and a Node annotation. */
  kubeletInstanceConfig: '1.34',
  /** The kubelet has no `--cloud-config` and no `--register-schedulable`. */
  kubeletDropsCloudConfig: '1.34',
  /** etcd 3.6: only etcdutl has `snapshot restore` and `snapshot status`, and `ETCDCTL_API` is unknown. */
  etcdutlOnlyRestores: '1.34',
  /** etcd 3.6: the tools print the storage version, and `endpoint status` has more columns. */
  etcdStorageVersion: '1.34',
  /** etcd 3.6: feature gates and stable flags replace the experimental flags. */
  etcdFeatureGates: '1.34',
  /** The kubelet has no `--pod-infra-container-image`, and `kubeadm upgrade` removes it. */
  kubeletDropsPauseFlag: '1.35',
  /** kubeadm and the kubelet refuse cgroup v1, unless they are configured to accept it. */
  refusesCgroupV1: '1.35',
  /** kubeadm warns about containerd 1.x, and checks the machine before an upgrade. */
  runtimeVersionCheck: '1.35',
  /** kubeadm has no feature gate WaitForAllControlPlaneComponents. */
  kubeadmDropsWaitGate: '1.35',
  /** `kubeadm join phase` has `etcd-join` and `kubelet-wait-bootstrap`. */
  kubeadmJoinPhases: '1.35',
  /** `kubeadm upgrade` no longer removes `--pod-infra-container-image`. */
  kubeadmKeepsPauseFlag: '1.36',
  /** kubeadm does not mount the FlexVolume directory into the controller manager. */
  kubeadmDropsFlexVolumes: '1.36',
  /** `extraArgs` follow kubeadm's sorted flags, in their own order. */
  extraArgsKeepOrder: '1.36',
  /** `kubeadm config validate` warns about v1beta3, unless it gets `--allow-deprecated-api`. */
  validateWarnsOfDeprecatedApi: '1.36',
  /** `kubeadm upgrade` waits a minute for its test Job, not 15 seconds. */
  longerHealthCheck: '1.36',
  /** kubeadm has no feature gate ControlPlaneKubeletLocalMode. */
  kubeadmDropsLocalModeGate: '1.36',
  /** kubeadm refuses v1beta3, and has no feature gates PublicKeysECDSA and NodeLocalCRISocket. */
  kubeadmDropsV1beta3: '1.37',
  /** kubeadm writes `mode: iptables` for kube-proxy. */
  kubeadmSetsProxyMode: '1.37',
  /** `--patches` has the target `kubeproxydaemonset`. */
  proxyPatchTarget: '1.37',
  /** The API server's kubelet client has a binding of its own, and is no cluster administrator. */
  kubeletClientBinding: '1.37',
  /** The kubelet has none of cAdvisor's flags, except `--housekeeping-interval`. */
  kubeletDropsCadvisorFlags: '1.37',
  /** etcd 3.7 has no experimental flags. */
  etcdDropsExperimentalFlags: '1.37',
  /** etcd 3.7: the tools draw tables with box-drawing characters. */
  etcdBoxTables: '1.37',

  // The simulated internet
  /** Tags such as `nginx:latest` name current versions. Stored sessions need the earlier ones. */
  movedImageTags: '1.34',
  /** Adding Bitnami's chart repository prints a note, which stored sessions do not have. */
  bitnamiNote: '1.34',
} as const satisfies Record<string, Minor>;

export type Difference = keyof typeof differences;

/** Whether a release has a difference. A component asks with its own release. */
export const releaseHas = (release: string, difference: Difference): boolean =>
  minorNumberOf(release) >= minorNumberOf(differences[difference]);

/** Limits something to the releases that have the difference `since`, and lack `until`. */
export interface ReleaseRange {
  readonly since?: Difference;
  readonly until?: Difference;
}

export const isInRange = (release: string, { since, until }: ReleaseRange): boolean =>
  (since === undefined || releaseHas(release, since)) &&
  (until === undefined || !releaseHas(release, until));

/** Returns Kubarium's note for something that a component, such as "this kubectl", is too old for. */
export const addedInNote = (
  what: string,
  added: Minor,
  component: string,
  release: string,
): string => `${what} needs Kubernetes ${added} or later, and ${component} is ${release}`;
