/** Which session `kubarium serve` continues, and how it keeps the file of `--save` up to date. */
import { stat } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { releaseOfWorld, versionOfWorld, withoutVersion } from '../lib/kubernetes/world-name.ts';
import type { ReplayEngine } from '../session/migration/replay-engine.ts';
import type { SessionFile } from '../session/session-file.ts';
import { sizeProblem } from '../session/session-limits.ts';
import { withSavedState } from '../worker/sessions/with-saved-state.ts';
import { numberFlag, type ParsedArguments, textFlag, UsageError } from './command.ts';
import { inNewCluster } from './new-cluster.ts';
import { readSessionFile } from './open-world.ts';
import { ownerOnly } from './replace-file.ts';
import { SaveFile } from './save-file.ts';

export interface PastSession {
  readonly file: string;
  readonly session: SessionFile;
}

/** Returns the session to continue: the named one, or else the one in the file of `--save`. */
export async function readPastSession(args: ParsedArguments): Promise<PastSession | undefined> {
  const [named] = args.positional;
  if (named !== undefined) {
    const other = ['world', 'rig', 'seed'].find((flag) => args.flags[flag] !== undefined);
    if (other !== undefined)
      throw new UsageError(`--${other} cannot be used with a session file (${named})`);
    return { file: named, session: await readSessionFile(named) };
  }
  const file = textFlag(args, 'save');
  const found = file === undefined ? undefined : await stat(file).catch(() => undefined);
  if (file === undefined || !found?.isFile() || found.size === 0) return undefined;
  const session = await readSessionFile(file);
  if (!matchesFlags(session, args))
    throw new UsageError(
      `${file} has a session of ${session.world}, seed ${session.seed}. To continue it, leave out --world, --rig and --seed; for a new cluster, save to another file`,
    );
  return { file, session };
}

/** Whether a session has the world, the version and the seed, as far as the flags name them. */
function matchesFlags({ world, seed }: SessionFile, args: ParsedArguments): boolean {
  const asked = textFlag(args, 'world') ?? (args.flags['rig'] === true ? 'rig' : world);
  return (
    numberFlag(args, 'seed', seed) === seed &&
    withoutVersion(asked) === withoutVersion(world) &&
    (versionOfWorld(asked) === undefined || releaseOfWorld(asked) === releaseOfWorld(world))
  );
}

export interface Saving {
  /** Ends the saves at intervals. */
  stop(): Promise<void>;
  /** Saves the stopped world. */
  finish(): Promise<void>;
}

/** Real ms between checks for a due save. */
const checkIntervalMs = 200;

/** Saves a running world at intervals. Other accounts cannot read a new file, which has the cluster's Secrets. */
export function keepSaving(path: string, history: () => SessionFile, engine: ReplayEngine): Saving {
  const file = new SaveFile(path, ownerOnly);
  const stopper = new AbortController();
  const withState = (): SessionFile => withSavedState(history(), engine);

  async function saveAtIntervals(): Promise<void> {
    for (; !stopper.signal.aborted; await setTimeout(checkIntervalMs)) {
      const session = history();
      // No release would open such a file.
      const tooLarge = sizeProblem(session);
      if (tooLarge !== undefined)
        return console.error(
          `kubarium: this history is too long to save: ${tooLarge.detail}. Stop serve to save its files and objects in ${path}, and start it again to continue with them.`,
        );
      await file.saveIfDue(session.inputs.length, withState);
    }
  }

  const saving = saveAtIntervals();
  return {
    async stop() {
      stopper.abort();
      await saving;
    },
    async finish() {
      const session = withState();
      if (sizeProblem(session) === undefined) await file.finish(session);
      else await new SaveFile(path, ownerOnly).finish(inNewCluster(session));
    },
  };
}
