/** `kubarium run`: runs a script on the console of a fresh world, as fast as possible. */
import { setImmediate } from 'node:timers/promises';
import { storeFiles } from '../../lib/import/stored-files.ts';
import { runScriptInSlices, runScriptToEnd } from '../run-to-end.ts';
import { cleanPastedText } from '../../api/pasted-text.ts';
import { homeFilesOf } from '../../views/queries/console-queries.ts';
import { UsageError, textFlag, type ParsedArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { reportCrash } from '../crash.ts';
import { readText } from '../files.ts';
import { announceWorld, worldOf } from '../open-world.ts';
import { SaveFile } from '../save-file.ts';
import { exitBySignal, onStopSignal } from '../stop-signals.ts';
import { importFiles } from '../import-files.ts';
import { ScriptWorld } from '../script-world.ts';
import { downloadOnRequest, readFileForUrl } from '../downloads.ts';
import type { HomeFile } from '../../lib/file-import.ts';
import { printable } from '../terminal-text.ts';
import { type SessionToSave, withoutIgnored } from '../without-ignored.ts';
import { writeOutput } from '../write-output.ts';
import { zipNameDecoder } from '../zip-names.ts';
import { noteTranslationFor } from '../note-language.ts';
import { translateNotes } from '../../lib/notes/format.ts';

/** Real ms between checks for a signal and for a due save. */
const pauseIntervalMs = 50;

/** @param booted the world from the startup snapshot, if the process started from it. */
export async function run(args: ParsedArguments, booted?: ScriptWorld): Promise<number> {
  if (args.positional.length > 1) throw new UsageError(`usage: kubarium ${usages.run.usage}`);
  const translation = noteTranslationFor(textFlag(args, 'lang'), process.env);
  // A launcher that gets SIGKILL cannot pass it on, so its child watches for a new parent.
  const launcher = process.ppid;
  const isOrphan = (): boolean => booted !== undefined && process.ppid !== launcher;
  const script = cleanPastedText(await readText(args.positional[0] ?? '-'));
  const selected = worldOf(args);
  announceWorld(selected);
  const played = booted ?? new ScriptWorld(selected);
  const { world, scripts, inputs } = played;
  const folder = textFlag(args, 'files');
  const chapters = args.values['chapter'] ?? [];
  if (folder === undefined && chapters.length > 0) throw new UsageError('--chapter needs --files');
  const copied =
    folder === undefined
      ? []
      : importFiles(folder, chapters, homeFilesOf(world), {
          decodeName: await zipNameDecoder(args),
        });
  if (folder !== undefined) played.apply({ type: 'files', files: storeFiles(copied) });
  for (const value of args.values['url'] ?? []) {
    played.apply(readFileForUrl(value));
  }
  if (args.flags['stand-ins'] === true) {
    played.apply({ type: 'stand-ins' });
  }
  if (args.flags['online'] === true) downloadOnRequest(world, (timed) => inputs.push(timed));
  let code: number | undefined;
  scripts.start(script, undefined, {
    printed: (stream, text) =>
      writeOutput(stream, stream === 'stderr' ? translateNotes(text, translation) : text),
    ended: (result) => {
      code = result;
    },
  });
  const hasEnded = (): boolean => code !== undefined || isOrphan();
  const file = textFlag(args, 'save');
  try {
    if (file === undefined) runScriptToEnd(world, hasEnded);
    else await runAndSave(played, hasEnded, new SaveFile(file), copied);
  } catch (problem) {
    if (problem instanceof UsageError) throw problem;
    return await reportCrash(problem, played.session());
  }
  return code ?? 1;
}

/** Saves at intervals, and when the script has ended, cannot end, or is stopped by a signal. */
async function runAndSave(
  played: ScriptWorld,
  hasEnded: () => boolean,
  file: SaveFile,
  copied: readonly HomeFile[],
): Promise<void> {
  const toSave = (): SessionToSave => withoutIgnored(played.recordedSession(), copied);
  async function finish(): Promise<void> {
    const { session, notes } = toSave();
    for (const note of notes) console.error(printable(`kubarium: ${note}`));
    await file.finish(session);
  }
  let signal: NodeJS.Signals | undefined;
  onStopSignal((received) => (signal = received));
  try {
    let pausedAt = performance.now();
    for (const _ of runScriptInSlices(played.world, () => signal !== undefined || hasEnded())) {
      if (performance.now() - pausedAt < pauseIntervalMs) continue;
      await setImmediate();
      await file.saveIfDue(played.inputs.length, () => toSave().session);
      pausedAt = performance.now();
    }
  } catch (problem) {
    if (problem instanceof UsageError) await finish();
    throw problem;
  }
  await finish();
  if (signal !== undefined) exitBySignal(signal);
}
