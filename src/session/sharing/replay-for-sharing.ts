/** Replays one branch of a session, to see which imported files it reads and how it ends. */
import type { Descriptions } from '../../api/open-api.ts';
import { readAhead } from '../../host/files/file-reads.ts';
import { minute, type Ms, second, timeResolution } from '../../kernel/index.ts';
import { worldByName } from '../../world/definition.ts';
import { HeadlessEngine } from '../headless-engine.ts';
import { buildSavedState } from '../migration/saved-state.ts';
import type { SavedState, SessionFile } from '../session-file.ts';
import { ImportReads } from './import-reads.ts';

export type History = Pick<SessionFile, 'inputs' | 'until' | 'record' | 'book'>;

export interface SharingReplay {
  readonly reads: ImportReads;
  /** At the time of the history's own saved state, if it has one. */
  readonly atSave: SavedState | undefined;
  /** Undefined if the simulation crashed. */
  readonly atEnd: SavedState | undefined;
}

/** The receiver plays on, so a command that was just typed must find its files too. */
const minRunMs: Ms = 5 * second;
const maxRunMs: Ms = 10 * minute;

export function replayForSharing(
  { world, seed, epoch }: SessionFile,
  { inputs, until, record, book }: History,
  descriptions: () => Descriptions,
): SharingReplay {
  const definition = worldByName(world);
  if (definition === undefined) throw new Error(`unknown world ${world}`);
  const engine = new HeadlessEngine({ definition, seed, epoch, book, inputs, descriptions });
  const reads = new ImportReads();
  const state = (): SavedState =>
    readAhead(() => buildSavedState(engine, inputs, { at: engine.now, hash: engine.world.hash }))
      .value;
  let atSave: SavedState | undefined;
  const advance = (to: Ms): void => {
    if (record !== undefined && atSave === undefined && record.mark.at <= to) {
      engine.advance(Math.max(record.mark.at, engine.now));
      atSave = state();
    }
    engine.advance(Math.max(to, engine.now));
  };
  const imports = inputs.flatMap(({ at, input }) =>
    input.type === 'files' ? [{ at, files: input.files }] : [],
  );
  try {
    for (const at of new Set(imports.map((each) => each.at))) {
      advance(at - timeResolution);
      const files = imports.flatMap((each) => (each.at === at ? each.files : []));
      reads.watch(engine, files, () => advance(at));
    }
    const last = inputs.at(-1)?.at ?? 0;
    advance(Math.max(last + minRunMs, Math.min(until, last + maxRunMs), record?.mark.at ?? 0));
    return { reads, atSave, atEnd: state() };
  } catch {
    // A bug report's session ends in a crash.
    return { reads, atSave, atEnd: undefined };
  }
}
