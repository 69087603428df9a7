/** The flags that `install`, `upgrade`, `rollback` and `uninstall` share, and their meaning. */
import type { Coroutine } from '../../../kernel/index.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { parseBool } from '../../../lib/go/strconv.ts';
import type { Info } from '../../kubectl/targets.ts';
import type { HelmContext } from '../context.ts';
import { HelmError } from '../errors.ts';
import { type FlagValues, boolFlag, durationFlag, intFlag, stringFlag } from '../flags.ts';
import type { ApplyOptions, Cluster } from './cluster.ts';
import type { HookOptions } from './hooks.ts';
import { readinessOf, readinessWithJobs } from './readiness.ts';
import { waitUntilReady } from './wait.ts';

export const timeoutFlag = durationFlag('time to wait for each step, such as a hook', {
  default: '5m0s',
});

export const waitFlags = {
  'no-hooks': boolFlag("skip the chart's hooks"),
  timeout: timeoutFlag,
  wait: stringFlag("what to wait for, within --timeout: 'watcher' (all objects) or 'hookOnly'", {
    default: 'hookOnly',
    bare: 'watcher',
    valueName: 'WaitStrategy',
    check: (text) =>
      /^(watcher|hookOnly|legacy|true|false)$/.test(text)
        ? undefined
        : `invalid wait input "${text}". Valid inputs are watcher, hookOnly, and legacy`,
  }),
};

/** The flags of the commands that create a revision. */
export const revisionFlags = {
  ...waitFlags,
  'dry-run': stringFlag('simulate the operation: "none", "client" or "server"', {
    default: 'none',
    bare: 'unset',
  }),
  force: boolFlag('', { deprecated: 'use --force-replace instead' }),
  'force-conflicts': boolFlag('take over fields that another field manager owns'),
  'force-replace': boolFlag('replace objects instead of patching them'),
  'wait-for-jobs': boolFlag('let --wait include the completion of Jobs'),
};

/** The flags of the commands that replace a revision. */
export const successorFlags = {
  'cleanup-on-fail': boolFlag('delete the new resources if the operation fails'),
  'history-max': intFlag('the number of revisions to keep. Use 0 for no limit', { default: 10 }),
  'server-side': stringFlag('"true", "false", or "auto" for the method of the last revision', {
    default: 'auto',
  }),
};

/** How a revision is rolled out. */
export interface RolloutOptions extends HookOptions, ApplyOptions {
  readonly waitsForJobs: boolean;
}

export function hookOptions(helm: HelmContext, flags: FlagValues<typeof waitFlags>): HookOptions {
  const { wait, timeout } = flags;
  if (wait === 'true' || wait === 'false') {
    const strategy = wait === 'true' ? 'watcher' : 'hookOnly';
    const advice = `can be replaced with --wait=${strategy}`;
    helm.log('WARN', `--wait=${wait} is deprecated (boolean value) and ${advice}`);
  }
  return {
    timeoutMs: parseGoDuration(timeout) ?? 0,
    isServerSide: true,
    waits: wait === 'watcher' || wait === 'true',
    skipsHooks: flags['no-hooks'],
  };
}

export function rolloutOptions(
  helm: HelmContext,
  flags: FlagValues<typeof revisionFlags>,
): RolloutOptions {
  const replaceFlag = ['force-replace', 'force'].find((name) => flags.changed.has(name));
  if (replaceFlag !== undefined && flags.changed.has('force-conflicts')) {
    const sorted = [replaceFlag, 'force-conflicts'].toSorted().join(' ');
    throw new HelmError(
      `if any flags in the group [${replaceFlag} force-conflicts] are set none of the others can be; [${sorted}] were all set`,
    );
  }
  return {
    ...hookOptions(helm, flags),
    waitsForJobs: flags['wait-for-jobs'],
    forcesConflicts: flags['force-conflicts'],
    forcesReplace: flags['force-replace'] || flags.force,
  };
}

export type DryRun = 'none' | 'client' | 'server';

export function parseDryRun(helm: HelmContext, text: string): DryRun {
  if (text === 'none' || text === 'client' || text === 'server') return text;
  if (text === 'unset') {
    helm.log('WARN', "--dry-run is deprecated and should be replaced with '--dry-run=client'");
    return 'client';
  }
  const isOn = parseBool(text);
  if (isOn === undefined)
    throw new HelmError(`invalid dry-run value ("${text}"). Must be "none", "server", or "client"`);
  const mode = isOn ? 'client' : 'none';
  const advice = `must be replaced with '--dry-run=${mode}'`;
  helm.log('WARN', `boolean '--dry-run=${text}' flag is deprecated and ${advice}`);
  return mode;
}

/** Evaluates `--server-side`. @param method the `apply_method` of the earlier revision. */
export function usesServerSide(flag: string, method: string | undefined): boolean {
  if (flag === 'auto') return method === 'ssa';
  if (flag === 'true' || flag === 'false') return flag === 'true';
  throw new HelmError(`invalid/unknown release server-side apply method: ${flag}`);
}

/** Evaluates `--history-max`, whose default is `HELM_MAX_HISTORY`. */
export const maxHistory = (helm: HelmContext, flags: FlagValues<typeof successorFlags>): number =>
  flags.changed.has('history-max') ? flags['history-max'] : Number(helm.settings.MAX_HISTORY);

/** With `--wait`, waits until the objects are ready. */
export function* waitIfAsked(
  cluster: Cluster,
  infos: readonly Info[],
  { waits, waitsForJobs, timeoutMs }: RolloutOptions,
): Coroutine {
  const check = waitsForJobs ? readinessWithJobs : readinessOf;
  if (waits) yield* waitUntilReady(cluster, infos, timeoutMs, check);
}
