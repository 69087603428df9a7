/**
 * Brings a new revision into the cluster. `install`, `upgrade` and `rollback` each describe their
 * revision, and give a `Procedure` with the steps around the stages that all three share.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import type { Info } from '../../kubectl/targets.ts';
import { messageOf, prefixErrors } from '../errors.ts';
import { cancellable } from './cancel.ts';
import { type Cluster, isSameObject } from './cluster.ts';
import { runHooks } from './hooks.ts';
import { type RolloutOptions, waitIfAsked } from './options.ts';
import { findAdopted, withOwner } from './ownership.ts';
import { type Release, setStatus } from './release.ts';
import type { DeployOptions } from './render-release.ts';

interface RolloutRequest<Options> {
  readonly cluster: Cluster;
  readonly release: Release;
  /** The revision whose objects the new one takes over. An installation has none. */
  readonly replaced?: Release;
  readonly options: Options;
  readonly isDryRun: boolean;
}

/** The state that the steps of one rollout share. */
export interface Rollout<Options = RolloutOptions> extends RolloutRequest<Options> {
  /** The objects of the replaced revision, and the adopted ones. */
  existing: readonly Info[];
  wanted: readonly Info[];
  /** The objects that `--cleanup-on-fail` deletes. */
  readonly created: Info[];
  stage?: Stage;
}

type Step<Options> = (rollout: Rollout<Options>) => Coroutine;

/** A reaction to the failure of a stage. If it throws, its error is the command's. */
type RecoveryStep<Options> = (rollout: Rollout<Options>, message: string) => Coroutine;

export interface Procedure<Options> {
  /** The command's name in hook events. */
  readonly command: string;
  /** The steps that write nothing. A dry run has only these. */
  readonly checks: readonly Step<Options>[];
  readonly setup: readonly Step<Options>[];
  /** Whether Ctrl-C counts as a failure of the running stage. */
  readonly isCancellable: boolean;
  readonly errorPrefixes?: Partial<Record<Stage, string>>;
  readonly onSuccess: readonly Step<Options>[];
  readonly onFailure: (rollout: Rollout<Options>) => readonly RecoveryStep<Options>[];
}

type Stage = 'preHooks' | 'write' | 'wait' | 'postHooks';

/** The stages, in the order in which they run. */
const stages: Record<Stage, (rollout: Rollout, command: string) => Coroutine<unknown>> = {
  preHooks: ({ cluster, release, options }, command) =>
    runHooks(cluster, release, `pre-${command}`, options),
  write: ({ cluster, replaced, existing, wanted, created, options }) =>
    replaced === undefined && existing.length === 0
      ? cluster.create(wanted, { isServerSide: options.isServerSide })
      : cluster.update(existing, wanted, options, created),
  wait: ({ cluster, wanted, options }) => waitIfAsked(cluster, wanted, options),
  postHooks: ({ cluster, release, options }, command) =>
    runHooks(cluster, release, `post-${command}`, options),
};

export function* rollOut<Options extends RolloutOptions>(
  procedure: Procedure<Options>,
  request: RolloutRequest<Options>,
): Coroutine {
  const { cluster, release, isDryRun } = request;
  const rollout: Rollout<Options> = { ...request, existing: [], wanted: [], created: [] };
  for (const step of procedure.checks) yield* step(rollout);
  if (isDryRun) return;
  for (const step of procedure.setup) yield* step(rollout);
  try {
    const work = runStages(procedure, rollout);
    yield* procedure.isCancellable ? cancellable(cluster.helm, release.name, work) : work;
  } catch (error) {
    const message = messageOf(error);
    for (const step of procedure.onFailure(rollout)) yield* step(rollout, message);
    throw error;
  }
  for (const step of procedure.onSuccess) yield* step(rollout);
}

function* runStages<Options>(
  { command, errorPrefixes }: Procedure<Options>,
  rollout: Rollout,
): Coroutine {
  for (const stage of Object.keys(stages) as Stage[]) {
    rollout.stage = stage;
    const work = stages[stage](rollout, command);
    const prefix = errorPrefixes?.[stage];
    yield* prefix === undefined ? work : prefixErrors(prefix, work);
  }
}

export function* buildObjects(rollout: Rollout): Coroutine {
  const { cluster, release, replaced } = rollout;
  const build = ({ manifest }: Release, which: string) =>
    cluster.build(manifest, `unable to build kubernetes objects from ${which} manifest`);
  if (replaced) rollout.existing = yield* build(replaced, 'current release');
  rollout.wanted = withOwner(yield* build(release, replaced ? 'new release' : 'release'), release);
}

export function* adoptObjects(rollout: Rollout<DeployOptions>): Coroutine {
  const { cluster, release, replaced, existing, wanted, options } = rollout;
  const added = wanted.filter((info) => !existing.some((old) => isSameObject(old, info)));
  const adopted = yield* prefixErrors(
    `unable to continue with ${replaced ? 'update' : 'install'}`,
    findAdopted(cluster, added, { release, takesOwnership: options.takesOwnership }),
  );
  rollout.existing = [...existing, ...adopted];
}

export function storeRevision(
  rollout: Rollout<RolloutOptions & { maxHistory?: number }>,
): Coroutine {
  return rollout.cluster.releases.create(rollout.release, rollout.options.maxHistory);
}

export function* supersedeReplaced({ cluster, replaced }: Rollout): Coroutine {
  if (replaced === undefined) return;
  replaced.info.status = 'superseded';
  yield* cluster.releases.record(replaced);
}

/** Returns a step that stores the revision as failed. @param subject its description's first word. */
export const recordFailure =
  (subject: string): RecoveryStep<RolloutOptions> =>
  ({ cluster, release }, message) => {
    setStatus(release, 'failed', `${subject} "${release.name}" failed: ${message}`);
    return cluster.releases.record(release);
  };

/** With `--cleanup-on-fail`, deletes the new objects. @param context the end of an error's prefix. */
export function* cleanUpIfAsked(
  { cluster, created, options }: Rollout<{ cleansUp: boolean }>,
  context = '',
): Coroutine {
  const prefix = `an error occurred while cleaning up resources${context}`;
  if (options.cleansUp) yield* prefixErrors(prefix, cluster.delete(created));
}
