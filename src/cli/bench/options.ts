/** Reads the flags that set the size of the benchmarks. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { UsageError, numberFlag, textFlag, type ParsedArguments } from '../command.ts';

export interface BenchOptions {
  /** The folder of a built checkout to compare with. */
  readonly baseline: string | undefined;
  readonly runs: number;
  /** The length of the session that is replayed or reopened. The idle night is 8 times as long. */
  readonly minutes: number;
  readonly nodes: number;
  /** Without these two, each benchmark has its own default. */
  readonly pods: number | undefined;
  readonly watchers: number | undefined;
}

export function readOptions(args: ParsedArguments): BenchOptions {
  const count = (name: string): number | undefined => {
    if (args.flags[name] === undefined) return undefined;
    const value = numberFlag(args, name, 0);
    if (Number.isInteger(value) && value > 0) return value;
    throw new UsageError(`--${name} must be a whole number above 0, not ${value}`);
  };
  const baseline = textFlag(args, 'baseline');
  const needed = ['bin/kubarium.js', 'dist-node/kubarium.js'];
  if (baseline !== undefined && !needed.every((file) => existsSync(path.join(baseline, file)))) {
    throw new UsageError(`${baseline} is not a built checkout: see kubarium bench --help`);
  }
  return {
    baseline: baseline === undefined ? undefined : path.resolve(baseline),
    runs: count('runs') ?? 3,
    minutes: count('minutes') ?? 60,
    nodes: count('nodes') ?? 100,
    pods: count('pods'),
    watchers: count('watchers'),
  };
}
