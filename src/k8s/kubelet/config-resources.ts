/**
 * Parses the kubelet's eviction thresholds and reserved resources. Upstream:
 * pkg/kubelet/eviction/helpers.go (ParseThresholdConfig), cmd/kubelet/app/server.go.
 */
import { amountOf } from '../../api/kinds/pod/queries.ts';
import { quantityProblem, quantityValue } from '../../api/quantity.ts';
import { goDurationProblem, parseGoDuration } from '../../lib/go/duration.ts';
import { goQuote } from '../../lib/go/text.ts';
import { type ConfigValues, entriesOf } from './config-file.ts';
import { defaultEvictionHard, type EvictionThreshold } from './config.ts';
import { allCpus, formatCpuList, parseCpuList } from '../../lib/formats/cpu-list.ts';

/** Returns the hard thresholds and then the soft ones, or an error message. */
export function parseThresholds(
  values: ConfigValues,
  hasEmptyFlag: boolean,
): readonly EvictionThreshold[] | string {
  const hard = entriesOf(values, 'evictionHard');
  // Changing one hard threshold removes the defaults of all others.
  const hasDefaults =
    (hard.length === 0 && !hasEmptyFlag) || values.get('mergeDefaultEvictionSettings') === true;
  const all = Object.entries({
    ...(hasDefaults && defaultEvictionHard),
    ...Object.fromEntries(hard),
  });
  const thresholds: EvictionThreshold[] = all.map(([signal, amount]) => ({ signal, amount }));
  const isChanged = [...values.keys()].some((path) => /^eviction\w+\./.test(path));
  return isChanged ? completeThresholds(thresholds, values) : thresholds;
}

/** Validates the thresholds, and adds the soft ones and the minimum reclaims. */
function completeThresholds(
  hard: readonly EvictionThreshold[],
  values: ConfigValues,
): readonly EvictionThreshold[] | string {
  for (const field of ['Hard', 'Soft', 'SoftGracePeriod', 'MinimumReclaim']) {
    for (const [signal, text] of entriesOf(values, `eviction${field}`)) {
      const problem = entryProblem(field, signal, text);
      if (problem !== undefined) return problem;
    }
  }
  const all = [...hard];
  for (const [signal, amount] of entriesOf(values, 'evictionSoft')) {
    const grace = values.get(`evictionSoftGracePeriod.${signal}`) as string | undefined;
    if (grace === undefined)
      return `grace period must be specified for the soft eviction threshold ${signal}`;
    all.push({ signal, amount, gracePeriodMs: parseGoDuration(grace) ?? 0 });
  }
  // These two amounts disable a signal.
  return all
    .filter(({ amount }) => amount !== '0%' && amount !== '100%')
    .map((threshold) => {
      const minReclaim = values.get(`evictionMinimumReclaim.${threshold.signal}`);
      return typeof minReclaim === 'string' ? { ...threshold, minReclaim } : threshold;
    });
}

function entryProblem(field: string, signal: string, text: string): string | undefined {
  if (
    !/^((allocatableMemory|memory|pid)\.available|(node|image|container)fs\.(available|inodesFree))$/.test(
      signal,
    )
  )
    return `unsupported eviction signal ${signal}`;
  if (field === 'SoftGracePeriod') {
    const ms = parseGoDuration(text);
    if (ms === undefined) return goDurationProblem(text);
    return ms < 0
      ? `invalid eviction grace period specified: ${text}, must be a positive value`
      : undefined;
  }
  if (text.endsWith('%')) {
    const number = text.slice(0, -1);
    if (!/^[-+]?(\d+\.?\d*|\.\d+)$/.test(number))
      return `strconv.ParseFloat: parsing ${goQuote(number)}: invalid syntax`;
    if (Number(number) < 0) return `eviction percentage threshold ${signal} must be >= 0%: ${text}`;
    return Number(number) > 100
      ? `eviction percentage threshold ${signal} must be <= 100%: ${text}`
      : undefined;
  }
  const problem = quantityProblem(text);
  if (problem !== undefined || quantityValue(text) > 0) return problem;
  if (field !== 'MinimumReclaim') return `eviction threshold ${signal} must be positive: ${text}`;
  return quantityValue(text) < 0
    ? `negative eviction minimum reclaim specified for ${signal}`
    : undefined;
}

/**
 * Returns the sum of kubeReserved and systemReserved, with CPU in millicores, or an error.
 * reservedSystemCPUs replaces the CPU of both.
 */
export function parseReserved(values: ConfigValues, cpus: number): Record<string, number> | string {
  const sum: Record<string, number> = {};
  for (const owner of ['kube', 'system']) {
    for (const [name, text] of entriesOf(values, `${owner}Reserved`)) {
      const failed = `--${owner}-reserved value failed to parse`;
      if (!/^(cpu|memory|ephemeral-storage|pid)$/.test(name))
        return `${failed}: cannot reserve ${goQuote(name)} resource`;
      const problem = quantityProblem(text);
      if (problem !== undefined)
        return `${failed}: failed to parse quantity ${goQuote(text)} for ${goQuote(name)} resource: ${problem}`;
      if (amountOf(name, text) < 0)
        return `${failed}: resource quantity for ${goQuote(name)} cannot be negative: ${text}`;
      sum[name] = (sum[name] ?? 0) + amountOf(name, text);
    }
  }
  const list = (values.get('reservedSystemCPUs') ?? '') as string;
  const listed = parseCpuList(list) ?? [];
  if (listed.some((cpu) => cpu >= cpus))
    return `reserved-cpus: ${list} is not a subset of online-cpus: ${formatCpuList(allCpus(cpus))}`;
  return listed.length === 0 ? sum : { ...sum, cpu: listed.length * 1000 };
}
