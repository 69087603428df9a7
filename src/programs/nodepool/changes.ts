/** Computes the change to the NodePool's spec that a subcommand asks for. */
import {
  maxNodesInPool,
  maxNodesInZone,
  type NodePool,
  type NodePoolAutoscaling,
  type NodePoolSpec,
  poolZones,
  totalSizeOf,
} from '../../api/node-pool.ts';
import type { ParsedArgs } from '../../lib/flags/getopt.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import { UsageError } from '../../shell/numbers.ts';
import { usageError } from './command-line.ts';

export interface SpecChange {
  readonly spec: Partial<NodePoolSpec>;
  /** The lines to print once the change is stored. */
  readonly lines: readonly string[];
  /** Whether machines are created or deleted, so that the command follows the progress. */
  readonly changesMachines: boolean;
}

type Sizes = NodePoolSpec['sizes'];

export const countNodes = (count: number): string => `${count} node${count === 1 ? '' : 's'}`;

export const describeSizes = (sizes: Sizes): string =>
  `${countNodes(totalSizeOf({ sizes }))} (${poolZones.map((zone) => `${zone}: ${sizes[zone]}`).join(', ')})`;

function parseCount(text: string, what: string): number {
  if (!/^\d+$/.test(text)) throw usageError(`${what} must be a whole number, not "${text}"`);
  if (Number(text) > maxNodesInPool)
    throw new UsageError(`the pool can have at most ${maxNodesInPool} nodes in Kubarium`, 1);
  return Number(text);
}

/**
 * Returns sizes with the given sum. A node is added to the smallest zone, and removed from the
 * largest; among equal zones, from one that has a failed node.
 */
function spreadSizes({ spec, status }: NodePool, total: number): Sizes {
  const sizes = { ...spec.sizes };
  const sizeOf = (zone: string): number => sizes[zone] ?? 0;
  const failedIn = (zone: string): number =>
    (status?.machines ?? []).filter(
      (machine) => machine.zone === zone && machine.phase === 'Running' && machine.message,
    ).length;
  for (let now = totalSizeOf(spec); now !== total; now += Math.sign(total - now)) {
    const bySize = poolZones.toSorted((a, b) => sizeOf(a) - sizeOf(b) || failedIn(a) - failedIn(b));
    const zone = bySize.at(now < total ? 0 : -1) as string;
    sizes[zone] = sizeOf(zone) + Math.sign(total - now);
  }
  return sizes;
}

function sizesWithZone({ spec }: NodePool, zone: string, count: number): Sizes {
  if (!poolZones.includes(zone))
    throw new UsageError(`there is no zone "${zone}": use ${poolZones.join(', ')}`, 1);
  if (count > maxNodesInZone)
    throw new UsageError(`a zone can have at most ${maxNodesInZone} nodes in Kubarium`, 1);
  return { ...spec.sizes, [zone]: count };
}

export function resize(pool: NodePool, words: ParsedArgs): SpecChange {
  const [text] = words.operands;
  if (text === undefined) throw usageError('resize needs the number of nodes');
  const count = parseCount(text, 'the size');
  const zone = words.value('zone');
  const sizes = zone === undefined ? spreadSizes(pool, count) : sizesWithZone(pool, zone, count);
  const total = totalSizeOf({ sizes });
  const before = totalSizeOf(pool.spec);
  const { enabled, min, max } = pool.spec.autoscaling;
  if (enabled && (total < min || total > max))
    throw new UsageError(
      `a pool of ${countNodes(total)} is outside the autoscaler's limits, ${min} to ${max}\n` +
        `First run "nodepool autoscale ${total < min ? '--min' : '--max'} ${total}" or "nodepool autoscale --off".`,
      1,
    );
  const lines = [
    total === before
      ? `The pool's size is already ${describeSizes(sizes)}.`
      : `Resizing the pool from ${before} to ${describeSizes(sizes)}.`,
  ];
  if (enabled && total > before)
    lines.push('Autoscaling is on: the autoscaler may remove nodes that no Pod needs.');
  if (enabled && total < before)
    lines.push('Autoscaling is on: the autoscaler adds nodes again if Pods do not fit.');
  return { spec: { sizes }, lines, changesMachines: true };
}

const durationOptions = {
  'scale-down-unneeded-time': 'scaleDownUnneededTime',
  'scale-down-delay-after-add': 'scaleDownDelayAfterAdd',
} as const;

function readDurations(words: ParsedArgs): Partial<NodePoolAutoscaling> {
  const given = Object.entries(durationOptions).flatMap(([option, field]) => {
    const text = words.value(option);
    if (text === undefined) return [];
    if (!/^\d.*[smh]$/.test(text) || parseGoDuration(text) === undefined)
      throw usageError(`--${option} must be a time such as 90s or 2m, not "${text}"`);
    return [[field, text] as const];
  });
  return Object.fromEntries(given);
}

export function describeAutoscaling(autoscaling: NodePoolAutoscaling): string {
  const { enabled, min, max, scaleDownUnneededTime, scaleDownDelayAfterAdd } = autoscaling;
  if (!enabled) return 'off';
  return [
    `on, from ${min} to ${countNodes(max)}`,
    scaleDownUnneededTime && `unneeded time ${scaleDownUnneededTime}`,
    scaleDownDelayAfterAdd && `delay after add ${scaleDownDelayAfterAdd}`,
  ]
    .filter(Boolean)
    .join(', ');
}

export function autoscale(pool: NodePool, words: ParsedArgs): SpecChange {
  const before = pool.spec.autoscaling;
  const size = totalSizeOf(pool.spec);
  const settings = words.given.filter((option) => option !== 'off' && option !== 'no-wait');
  if (words.has('off')) {
    if (settings.length > 0) throw usageError(`--off cannot be used with --${settings[0]}`);
    const lines = [`Autoscaling is off. The pool keeps ${countNodes(size)}.`];
    return { spec: { autoscaling: { ...before, enabled: false } }, lines, changesMachines: false };
  }
  if (settings.length === 0) throw usageError('autoscale needs --min and --max, or --off');
  const min = parseCount(words.value('min') ?? String(before.min), '--min');
  const max = parseCount(words.value('max') ?? String(before.max), '--max');
  if (max === 0) throw usageError('--max must be at least 1');
  if (min > max) throw usageError(`the minimum, ${min}, is greater than the maximum, ${max}`);
  const autoscaling = { ...before, ...readDurations(words), enabled: true, min, max };
  const lines = [`Autoscaling is ${describeAutoscaling(autoscaling)}.`];
  const allowed = Math.min(Math.max(size, min), max);
  const sizes = spreadSizes(pool, allowed);
  if (allowed !== size) lines.push(`Resizing the pool from ${size} to ${describeSizes(sizes)}.`);
  return { spec: { autoscaling, sizes }, lines, changesMachines: allowed !== size };
}

export function replace({ spec, status }: NodePool): SpecChange {
  const revision = spec.revision + 1;
  const lines = [
    `Replacing ${countNodes(totalSizeOf(spec))}, one at a time (revision ${revision}).`,
    ...(status?.phase === 'Replacing' ? ['The running replacement starts again.'] : []),
  ];
  return { spec: { revision }, lines, changesMachines: true };
}
