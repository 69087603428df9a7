/**
 * Applies the kubelet's flags to its configuration: a flag overrides the field of the file.
 * Upstream: cmd/kubelet/app/options/options.go (AddKubeletConfigFlags, ValidateKubeletFlags).
 */
import { isLabelValue, isQualifiedName } from '../../api/name-rules.ts';
import { invalidFlagValue } from '../../lib/flags/pflag.ts';
import { settingType } from '../../lib/settings.ts';
import { type ConfigValues, entriesOf } from './config-file.ts';
import type { NodeTaint } from './config.ts';
import { kubeletSettings } from './settings.ts';

export type Flags = ReadonlyMap<string, string>;

/** Returns the field that a flag sets. Most fields have the flag's name in camel case. */
function fieldOfFlag(flag: string): string {
  const exceptions: Readonly<Record<string, string>> = {
    'anonymous-auth': 'authentication.anonymous.enabled',
    'authentication-token-webhook': 'authentication.webhook.enabled',
    'authorization-mode': 'authorization.mode',
    'client-ca-file': 'authentication.x509.clientCAFile',
    'event-qps': 'eventRecordQPS',
    'fail-cgroupv1': 'failCgroupV1',
    'image-gc-high-threshold': 'imageGCHighThresholdPercent',
    'image-gc-low-threshold': 'imageGCLowThresholdPercent',
    'logging-format': 'logging.format',
    'manifest-url': 'staticPodURL',
    'minimum-image-ttl-duration': 'imageMinimumGCAge',
    'pod-manifest-path': 'staticPodPath',
    'registry-qps': 'registryPullQPS',
    'reserved-cpus': 'reservedSystemCPUs',
    'rotate-server-certificates': 'serverTLSBootstrap',
    runonce: 'runOnce',
  };
  return (
    exceptions[flag] ??
    flag.replaceAll(/-((?:api|dns|id|qos|qps)\b|.)/g, (_, start: string) => start.toUpperCase())
  );
}

/** The defaults of a kubelet without `--config`, which are less secure than those of a file. */
export const legacyDefaults = (): ConfigValues =>
  new Map<string, unknown>([
    ['authentication.anonymous.enabled', true],
    ['authentication.webhook.enabled', false],
    ['authorization.mode', 'AlwaysAllow'],
    ['readOnlyPort', 10_255],
  ]);

/** Whether a flag has `key=value` pairs, which become the entries of a map field. */
export const isMapFlag = (flag: string): boolean =>
  /^(eviction-(hard|soft.*|minimum-reclaim)|(kube|system)-reserved|feature-gates)$/.test(flag);

/** Writes the flags into `values`. Returns pflag's error message for a malformed flag. */
export function applyFlags(flags: Flags, values: ConfigValues): string | undefined {
  for (const [flag, text] of flags) {
    if (/kubeconfig$|^(config|pod-infra)/.test(flag)) continue;
    let problem: string | undefined;
    if (flag === 'container-runtime-endpoint') values.set('containerRuntimeEndpoint', text);
    else if (isMapFlag(flag)) problem = applyMapFlag(flag, text, values);
    else if (flag === 'register-with-taints') problem = applyTaints(text, values);
    else applyPlainFlag(fieldOfFlag(flag), text, values);
    if (problem !== undefined) return invalidFlagValue(`--${flag}`, text, problem);
  }
  return undefined;
}

const itemsOf = (list: string): string[] => list.split(',').filter(Boolean);
const isTrue = (text: string): boolean => /^(1|t|true)$/i.test(text);

function applyPlainFlag(field: string, text: string, values: ConfigValues): void {
  const type = settingType(kubeletSettings, field);
  if (type === 'bool') values.set(field, isTrue(text));
  else if (type === 'int') values.set(field, Number(text));
  else if (type === 'list') values.set(field, itemsOf(text));
  else if (type === 'text' || type === 'duration') values.set(field, text);
}

/** A map flag replaces the file's whole map. Only feature gates are merged. */
function applyMapFlag(flag: string, text: string, values: ConfigValues): string | undefined {
  const field = fieldOfFlag(flag);
  const isGates = flag === 'feature-gates';
  if (!isGates) for (const [key] of entriesOf(values, field)) values.delete(`${field}.${key}`);
  const separator = /^eviction-(hard|soft)$/.test(flag) ? '<' : '=';
  for (const pair of itemsOf(text)) {
    const [key = '', value] = pair.split(separator).map((part) => part.trim());
    if (value === undefined) return `malformed pair, expect string${separator}string`;
    values.set(`${field}.${key}`, isGates ? isTrue(value) : value);
  }
  return undefined;
}

export const isTaintEffect = (effect: string): boolean =>
  /^(NoSchedule|PreferNoSchedule|NoExecute)$/.test(effect);

/** Parses `key=value:effect,key:effect`. */
function applyTaints(text: string, values: ConfigValues): string | undefined {
  const taints: NodeTaint[] = [];
  for (const spec of itemsOf(text)) {
    const [pair = '', effect, extra] = spec.split(':');
    if (extra !== undefined) return `invalid taint spec: ${spec}`;
    if (effect !== undefined && !isTaintEffect(effect))
      return `invalid taint effect: ${effect}, unsupported taint effect`;
    const [key = '', value = ''] = effect === undefined ? [pair] : pair.split('=');
    const [problem] = [...isLabelValue(value), ...isQualifiedName(key)];
    if (problem !== undefined) return `invalid taint spec: ${spec}, ${problem}`;
    taints.push({ key, ...(value === '' ? {} : { value }), effect: effect ?? '' });
  }
  values.set('registerWithTaints', taints);
  return undefined;
}

/** Parses `--node-labels`. Returns an error message for a label that a kubelet may not set. */
export function parseNodeLabels(text: string): Record<string, string> | string {
  const pairs = itemsOf(text).map((pair): [string, string] => {
    const [key = '', value = ''] = pair.split(/=(.*)/s);
    return [key.trim(), value.trim()];
  });
  const allowed =
    'beta.kubernetes.io/arch, beta.kubernetes.io/instance-type, beta.kubernetes.io/os, ' +
    'failure-domain.beta.kubernetes.io/region, failure-domain.beta.kubernetes.io/zone, ' +
    'kubernetes.io/arch, kubernetes.io/hostname, kubernetes.io/os, ' +
    'node.kubernetes.io/instance-type, topology.kubernetes.io/region, topology.kubernetes.io/zone';
  const unknown = pairs
    .map(([key]) => key)
    .filter((key) => /(^|\.)(kubernetes|k8s)\.io\//.test(key))
    .filter((key) => !/(^|\.)(kubelet|node)\.kubernetes\.io\//.test(key))
    .filter((key) => !allowed.split(', ').includes(key));
  if (unknown.length > 0) {
    return (
      "unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: " +
      `[${unknown.toSorted().join(' ')}]\n--node-labels in the 'kubernetes.io' namespace must begin ` +
      'with an allowed prefix (kubelet.kubernetes.io, node.kubernetes.io) or be in the ' +
      `specifically allowed set (${allowed})`
    );
  }
  const problems = pairs.flatMap(([key, value]) => [
    ...isQualifiedName(key).map((problem) => `'${key}' - ${problem}`),
    ...isLabelValue(value).map((problem) => `'${value}' - ${problem}`),
  ]);
  return problems.length > 0
    ? `invalid node labels: ${problems.join('; ')}`
    : Object.fromEntries(pairs);
}
