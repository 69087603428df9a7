/**
 * Validates a KubeletConfiguration, with the real kubelet's messages. Upstream:
 * pkg/kubelet/apis/config/validation/validation.go, cmd/kubelet/app/server.go.
 */
import { isQualifiedName } from '../../api/name-rules.ts';
import { formatGoDuration, parseGoDuration } from '../../lib/go/duration.ts';
import { goQuote } from '../../lib/go/text.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import type { ConfigValues } from './config-file.ts';
import { isTaintEffect } from './config-flags.ts';
import type { NodeTaint } from './config.ts';
import { aggregate } from './request-error.ts';
import { parseCpuList } from '../../lib/formats/cpu-list.ts';

/** The fields that kubeadm sets. This file has no rule for them. */
const fieldsWithoutRules =
  /^(apiVersion|kind|auth|cgroupDriver|cluster|containerRuntime|healthzBind|rotate|staticPodPath|logging\.options)/;

/** Returns an error message if the configuration is invalid. */
export function configProblem(values: ConfigValues, release: string): string | undefined {
  const isUsual = ([path, value]: [string, unknown]) =>
    fieldsWithoutRules.test(path) ||
    (value === '0s' && path !== 'cpuCFSQuotaPeriod') ||
    (value === 0 && path.startsWith('logging.')) ||
    (value === 10_248 && path === 'healthzPort');
  return [...values].every(isUsual) ? undefined : validate(values, release);
}

function validate(values: ConfigValues, release: string): string | undefined {
  const text = (path: string) => (values.get(path) ?? '') as string;
  const format = text('logging.format');
  if (!/^(text|json|)$/.test(format))
    return `initialize logging: logging.format: Invalid value: ${goQuote(format)}: Unsupported log format`;
  const problems = [
    ...rangeProblems(values),
    ...choiceProblems(values),
    ...combinationProblems(values, release),
    ...enforcementProblems(values),
    ...reservedCpuProblems(values),
  ].map((problem) => `invalid configuration: ${problem}`);
  for (const taint of (values.get('registerWithTaints') ?? []) as Partial<NodeTaint>[]) {
    const { key = '', value = '', effect = '' } = taint;
    if (isQualifiedName(String(key)).length > 0 || (effect !== '' && !isTaintEffect(effect)))
      problems.push(`invalid taint: {${key} ${value} ${effect} <nil>}`);
  }
  if (problems.length > 0)
    return `failed to validate kubelet configuration, error: ${aggregate(problems)}, path: &TypeMeta{Kind:,APIVersion:,}`;
  const version = text('tlsMinVersion');
  const suite = ((values.get('tlsCipherSuites') ?? []) as string[]).find(
    (name) => !cipherSuite.test(name),
  );
  const failed = 'failed to construct kubelet dependencies';
  if (suite !== undefined) return `${failed}: Cipher suite ${suite} not supported or doesn't exist`;
  return /^(VersionTLS1[0-3])?$/.test(version)
    ? undefined
    : `${failed}: unknown tls version ${goQuote(version)}`;
}

const cipherSuite =
  /^TLS_((ECDHE_ECDSA|ECDHE_RSA|RSA)_WITH_)?(AES_(128|256)_(GCM|CBC)|CHACHA20_POLY1305|3DES_EDE_CBC|RC4_128)(_SHA(256|384)?)?$/;

function* rangeProblems(values: ConfigValues): Generator<string> {
  const ranges: readonly (readonly [field: string, flag: string, least?: number, most?: number])[] =
    [
      ['eventBurst', 'event-burst'],
      ['eventRecordQPS', 'event-qps'],
      ['healthzPort', 'healthz-port', 1, 65_535],
      ['imageGCHighThresholdPercent', 'image-gc-high-threshold', 0, 100],
      ['imageGCLowThresholdPercent', 'image-gc-low-threshold', 0, 100],
      ['iptablesDropBit', 'iptables-drop-bit', 0, 31],
      ['iptablesMasqueradeBit', 'iptables-masquerade-bit', 0, 31],
      ['kubeAPIBurst', 'kube-api-burst'],
      ['kubeAPIQPS', 'kube-api-qps'],
      ['maxOpenFiles', 'max-open-files'],
      ['maxPods', 'max-pods'],
      ['oomScoreAdj', 'oom-score-adj', -1_000, 1_000],
      ['podsPerCore', 'pods-per-core'],
      ['port', 'port', 1, 65_535],
      ['readOnlyPort', 'read-only-port', 0, 65_535],
      ['registryBurst', 'registry-burst'],
      ['registryPullQPS', 'registry-qps'],
    ];
  for (const [field, flag, least = 0, most] of ranges) {
    const value = (values.get(field) ?? 0) as number;
    if (value === 0 || (value >= least && value <= (most ?? Infinity))) continue;
    const rule =
      most === undefined
        ? 'not be a negative number'
        : `be between ${least} and ${most}, inclusive`;
    yield `${field} (--${flag}) ${value} must ${rule}`;
  }
}

function* choiceProblems(values: ConfigValues): Generator<string> {
  const choices: readonly (readonly [field: string, valid: RegExp, message: string])[] = [
    [
      'topologyManagerPolicy',
      /^(none|best-effort|restricted|single-numa-node)$/,
      'topologyManagerPolicy (--topology-manager-policy) %q must be one of: ["none" "best-effort" "restricted" "single-numa-node"]',
    ],
    [
      'topologyManagerScope',
      /^(container|pod)$/,
      'topologyManagerScope (--topology-manager-scope) %q must be one of: "container", or "pod"',
    ],
    [
      'memorySwap.swapBehavior',
      /^(LimitedSwap|NoSwap)$/,
      'memorySwap.swapBehavior %q must be one of: "", "LimitedSwap" or "NoSwap"',
    ],
    [
      'hairpinMode',
      /^(none|hairpin-veth|promiscuous-bridge)$/,
      'option %q specified for hairpinMode (--hairpin-mode). Valid options are "none", "hairpin-veth" or "promiscuous-bridge"',
    ],
  ];
  for (const [field, valid, message] of choices) {
    const value = (values.get(field) ?? '') as string;
    if (value !== '' && !valid.test(value)) yield message.replace('%q', () => goQuote(value));
  }
}

function* combinationProblems(values: ConfigValues, release: string): Generator<string> {
  const number = (path: string, fallback: number) => (values.get(path) ?? fallback) as number;
  const ms = (path: string) => parseGoDuration((values.get(path) ?? '0s') as string) ?? 0;
  const low = number('imageGCLowThresholdPercent', 80);
  const high = number('imageGCHighThresholdPercent', 85);
  if (number('nodeLeaseDurationSeconds', 0) < 0)
    yield 'nodeLeaseDurationSeconds must be greater than 0';
  if (values.get('systemCgroups') && !values.get('cgroupRoot'))
    yield 'systemCgroups (--system-cgroups) was specified and cgroupRoot (--cgroup-root) was not specified';
  if (low >= high)
    yield `imageGCLowThresholdPercent (--image-gc-low-threshold) ${low} must be less than imageGCHighThresholdPercent (--image-gc-high-threshold) ${high}`;
  const pulls = number('maxParallelImagePulls', 1);
  if (pulls < 1) yield `maxParallelImagePulls ${pulls} must be a positive number`;
  if (pulls > 1 && values.get('serializeImagePulls') === true)
    yield 'maxParallelImagePulls cannot be larger than 1 unless SerializeImagePulls (--serialize-image-pulls) is set to false';
  if (
    values.get('serverTLSBootstrap') === true &&
    values.get('featureGates.RotateKubeletServerCertificate') === false
  )
    yield 'serverTLSBootstrap true requires feature gate RotateKubeletServerCertificate';
  if (values.get('runOnce') === true)
    yield 'runOnce (--runOnce) true, Runonce mode has been deprecated and should not be set';
  const [critical, whole] = [ms('shutdownGracePeriodCriticalPods'), ms('shutdownGracePeriod')];
  if (critical > whole)
    yield `shutdownGracePeriodCriticalPods {${formatGoDuration(critical)}} must be <= shutdownGracePeriod {${formatGoDuration(whole)}}`;
  yield* backOffProblems(values, release);
  if (number('containerLogMaxFiles', 5) < 2) yield 'containerLogMaxFiles must be greater than 1';
}

function* backOffProblems(values: ConfigValues, release: string): Generator<string> {
  const period = values.get('crashLoopBackOff.maxContainerRestartPeriod') as string | undefined;
  if (period === undefined) return;
  const ms = parseGoDuration(period) ?? 0;
  if (!(
    values.get('featureGates.KubeletCrashLoopBackOffMax') ??
    releaseHas(release, 'crashLoopBackOffMax')
  ))
    yield 'FeatureGate KubeletCrashLoopBackOffMax not enabled, CrashLoopBackOff.MaxContainerRestartPeriod must not be set';
  else if (ms < 1_000 || ms > 300_000)
    yield `CrashLoopBackOff.MaxContainerRestartPeriod (got: ${ms / 1000} seconds) must be set between 1s and 300s`;
}

function* reservedCpuProblems(values: ConfigValues): Generator<string> {
  const list = values.get('reservedSystemCPUs') as string | undefined;
  if (!list) return;
  if (values.get('systemReservedCgroup') || values.get('kubeReservedCgroup'))
    yield "can't use reservedSystemCPUs (--reserved-cpus) with systemReservedCgroup (--system-reserved-cgroup) or kubeReservedCgroup (--kube-reserved-cgroup)";
  if (parseCpuList(list) === undefined)
    yield `unable to parse reservedSystemCPUs (--reserved-cpus) ${list}`;
}

function* enforcementProblems(values: ConfigValues): Generator<string> {
  const field = 'enforceNodeAllocatable (--enforce-node-allocatable)';
  const options = (values.get('enforceNodeAllocatable') ?? ['pods']) as readonly string[];
  for (const option of options) {
    const [, owner] = /^(system|kube)-reserved(-compressible)?$/.exec(option) ?? [];
    if (option === 'none') {
      if (options.length > 1)
        yield `${field} may not contain additional enforcements when "none" is specified`;
    } else if (option !== 'pods' && owner === undefined) {
      yield `option ${goQuote(option)} specified for ${field}. Valid options are "pods", "system-reserved", "system-reserved-compressible", "kube-reserved", "kube-reserved-compressible" or "none"`;
    } else if (owner !== undefined && !values.get(`${owner}ReservedCgroup`)) {
      yield `${owner}ReservedCgroup (--${owner}-reserved-cgroup) must be specified when "${owner}-reserved" or "${owner}-reserved-compressible" included in ${field}`;
    } else if (values.get('cgroupsPerQOS') === false) {
      yield `cgroupsPerQOS (--cgroups-per-qos) must be set to true when ${goQuote(option)} contained in ${field}`;
    }
  }
}
