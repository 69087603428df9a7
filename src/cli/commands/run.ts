/** `kubarium run`: runs a script on the console of a fresh world, as fast as possible. */
import { storeFiles } from '../../lib/import/stored-files.ts';
import { runScriptToEnd } from '../run-to-end.ts';
import { cleanPastedText } from '../../api/pasted-text.ts';
import { homeFilesOf } from '../../views/queries/console-queries.ts';
import { UsageError, textFlag, type ParsedArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { reportCrash } from '../crash.ts';
import { readText } from '../files.ts';
import { saveSession, worldOf } from '../open-world.ts';
import { importFiles } from '../import-files.ts';
import { ScriptWorld } from '../script-world.ts';
import { downloadOnRequest, readFileForUrl } from '../downloads.ts';
import { writeOutput } from '../write-output.ts';
import { noteTranslationFor } from '../note-language.ts';
import { translateNotes } from '../../lib/notes/format.ts';

/** @param booted the world from the startup snapshot, if the process started from it. */
export async function run(args: ParsedArguments, booted?: ScriptWorld): Promise<number> {
  if (args.positional.length > 1) throw new UsageError(`usage: kubarium ${usages.run.usage}`);
  const translation = noteTranslationFor(textFlag(args, 'lang'), process.env);
  // A launcher that gets SIGKILL cannot pass it on, so its child watches for a new parent.
  const launcher = process.ppid;
  const isOrphan = (): boolean => booted !== undefined && process.ppid !== launcher;
  const script = cleanPastedText(await readText(args.positional[0] ?? '-'));
  const played = booted ?? new ScriptWorld(worldOf(args));
  const { world, scripts, inputs } = played;
  const folder = textFlag(args, 'files');
  const chapters = args.values['chapter'] ?? [];
  if (folder === undefined && chapters.length > 0) throw new UsageError('--chapter needs --files');
  if (folder !== undefined) {
    played.apply({
      type: 'files',
      files: storeFiles(importFiles(folder, chapters, homeFilesOf(world))),
    });
  }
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
  try {
    runScriptToEnd(world, () => code !== undefined || isOrphan());
  } catch (problem) {
    if (problem instanceof UsageError) throw problem;
    return await reportCrash(problem, played.session());
  }
  const file = textFlag(args, 'save');
  if (file !== undefined) await saveSession(file, played.recordedSession());
  return code ?? 1;
}
