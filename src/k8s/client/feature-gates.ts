/** Validates `--feature-gates`, and reports the gates that differ from their defaults. */
import type { Process } from '../../host/index.ts';
import { reportNotSimulated } from '../../host/not-simulated.ts';
import { describeNotSimulated, settingType, parseSettingList } from '../../lib/settings.ts';
import { settingsAt } from '../../lib/kubernetes/release-settings.ts';
import { featureGates } from './feature-gate-settings.ts';
import { releaseOf } from './release.ts';

/** The gates that are locked to their default. `!` marks a gate that is locked to false. */
const lockedGates = `!AllowServiceLBStatusOnNonLB AnyVolumeDataSource BtreeWatchCache CPUManagerPolicyOptions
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

/** Splits the list. A name may start with its component, which is always `kube:`. */
const pairsOf = (list: string): string[][] =>
  list
    .split(',')
    .filter(Boolean)
    .map((pair) =>
      pair
        .replace(/^kube:/, '')
        .split('=')
        .map((word) => word.trim()),
    );

/** Gives a note for each gate of a valid list that is not at its default. */
export function reportFeatureGates(process: Process, list: string): void {
  reportNotSimulated(
    process,
    { ...settingsAt(featureGates, releaseOf(process)), program: process.program.name },
    pairsOf(list).map(([name = '', value = '']) => [name, String(/^[1tT]/.test(value))] as const),
  );
}

/** Whether a gate has the value that it has by default. A locked gate can have no other. */
export const isDefaultGate = (name: string, value: unknown, release: string): boolean =>
  describeNotSimulated(settingsAt(featureGates, release), [[name, String(value)]]).length === 0;

/** Validates `Name=true,Other=false`. Returns an error message, or undefined. */
export function gatesProblem(list: string, release: string): string | undefined {
  for (const [name = '', value] of pairsOf(list)) {
    if (value === undefined) return `missing bool value for ${name}`;
    const isOn = /^(1|t|T|true|True|TRUE)$/.test(value);
    if (!isOn && !/^(0|f|F|false|False|FALSE)$/.test(value))
      return `invalid value of ${name}=${value}, err: strconv.ParseBool: parsing "${value}": invalid syntax`;
    const fixed = lockedGates.split(/\s+/).find((one) => one.replace('!', '') === name);
    if (fixed === undefined && settingType(settingsAt(featureGates, release), name) === undefined)
      return `unrecognized feature gate: ${name}`;
    if (fixed?.startsWith('!') === isOn)
      return `cannot set feature gate ${name} to ${isOn}, feature is locked to ${!isOn}`;
  }
  return undefined;
}

/**
 * Returns the lines of the metric `kubernetes_feature_enabled`, given a component's `Name=true,…`.
 *
 * Simplified (API server): The kubelet's `/metrics` has only
 * `kubernetes_feature_enabled`. That one has the label `stage` only for gates that are locked on,
 * and lacks some of the newest gates.
 */
export function featureGateMetrics(list: string, release: string): string[] {
  const gates = new Map<string, boolean>();
  for (const [name, { values }] of parseSettingList(settingsAt(featureGates, release).simulated))
    if (values !== undefined) gates.set(name, values[0] === 'true');
  const locked = lockedGates.split(/\s+/);
  for (const gate of locked) gates.set(gate.replace('!', ''), !gate.startsWith('!'));
  for (const [name = '', value = ''] of pairsOf(list)) gates.set(name, /^[1tT]/.test(value));
  const metric = 'kubernetes_feature_enabled';
  return [
    `# HELP ${metric} [BETA] Whether a feature gate is enabled.`,
    `# TYPE ${metric} gauge`,
    ...[...gates.keys()].toSorted().map((name) => {
      // A stable feature has an empty stage.
      const stage = locked.includes(name) ? ',stage=""' : '';
      return `${metric}{name="${name}"${stage}} ${Number(gates.get(name))}`;
    }),
  ];
}
