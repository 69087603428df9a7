/** `kubarium run`: runs a script on the console of a fresh world, as fast as possible. */
import { runScriptToEnd } from '../run-to-end.ts';
import { timeResolution, type TraceEntry } from '../../kernel/index.ts';
import { cleanPastedText } from '../../api/pasted-text.ts';
import { HeadlessEngine } from '../../session/headless-engine.ts';
import { ConsoleNotes } from '../../trace/console-notes.ts';
import { withRecord } from '../../worker/sessions/with-record.ts';
import { homeFilesOf } from '../../views/queries/console-queries.ts';
import type { Input, TimedInput } from '../../world/index.ts';
import { UsageError, textFlag, type ParsedArguments } from '../command.ts';
import { usages } from '../usages.ts';
import { reportCrash } from '../crash.ts';
import { descriptions } from '../descriptions.ts';
import { readText } from '../files.ts';
import { type OpenWorldOptions, saveSession, sessionOf, worldOf } from '../open-world.ts';
import { defaultEpoch } from '../../world/definition.ts';
import { importFiles } from '../import-files.ts';
import { ScriptRunner } from '../script-runner.ts';
import { downloadOnRequest, readFileForUrl } from '../downloads.ts';
import { writeOutput } from '../write-output.ts';
import { noteTranslationFor } from '../note-language.ts';
import { translateNotes } from '../../lib/notes/format.ts';

/** A world that has booted, and is ready for a script. */
export interface ScriptWorld {
  readonly opening: OpenWorldOptions;
  readonly engine: HeadlessEngine;
  readonly scripts: ScriptRunner;
  /** The inputs so far. */
  readonly inputs: TimedInput[];
  readonly enter: (input: Input) => void;
}

/** Boots the world that the flags select. */
export function bootScriptWorld(args: ParsedArguments): ScriptWorld {
  const inputs: TimedInput[] = [];
  const sink = (entry: TraceEntry) => scripts.handleEntry(entry);
  const opening = { ...worldOf(args), epoch: defaultEpoch, sink };
  const enter = (input: Input): void => {
    const timed = { at: world.now + timeResolution, input };
    inputs.push(timed);
    world.enter(timed);
  };
  const scripts = new ScriptRunner(enter, 0, new ConsoleNotes());
  const engine = new HeadlessEngine({ ...opening, descriptions, inputs: [] });
  const { world } = engine;
  world.runUntil(opening.definition.openAt);
  return { opening, engine, scripts, inputs, enter };
}

/** @param booted the world from the startup snapshot, if the process started from it. */
export async function run(args: ParsedArguments, booted?: ScriptWorld): Promise<number> {
  if (args.positional.length > 1) throw new UsageError(`usage: kubarium ${usages.run.usage}`);
  const translation = noteTranslationFor(textFlag(args, 'lang'), process.env);
  // A launcher that gets SIGKILL cannot pass it on, so its child watches for a new parent.
  const launcher = process.ppid;
  const isOrphan = (): boolean => booted !== undefined && process.ppid !== launcher;
  const script = cleanPastedText(await readText(args.positional[0] ?? '-'));
  const { opening, engine, scripts, inputs, enter } = booted ?? bootScriptWorld(args);
  const { world } = engine;
  const folder = textFlag(args, 'files');
  const chapters = args.values['chapter'] ?? [];
  if (folder === undefined && chapters.length > 0) throw new UsageError('--chapter needs --files');
  if (folder !== undefined) {
    enter({ type: 'files', files: importFiles(folder, chapters, homeFilesOf(world)) });
    world.runUntil(world.now + timeResolution);
  }
  for (const value of args.values['url'] ?? []) {
    enter(readFileForUrl(value));
    world.runUntil(world.now + timeResolution);
  }
  if (args.flags['stand-ins'] === true) {
    enter({ type: 'stand-ins' });
    world.runUntil(world.now + timeResolution);
  }
  if (args.flags['online'] === true) downloadOnRequest(world, (timed) => inputs.push(timed));
  let code: number | undefined;
  let endedAt = 0;
  scripts.start(script, undefined, {
    printed: (stream, text) =>
      writeOutput(stream, stream === 'stderr' ? translateNotes(text, translation) : text),
    ended: (result) => {
      code = result;
      endedAt = world.now;
    },
  });
  try {
    runScriptToEnd(world, () => code !== undefined || isOrphan());
  } catch (problem) {
    if (problem instanceof UsageError) throw problem;
    return await reportCrash(problem, sessionOf(opening, inputs, world.now));
  }
  const file = textFlag(args, 'save');
  if (file !== undefined) {
    const played = sessionOf(opening, inputs, Math.max(endedAt, world.now));
    await saveSession(file, withRecord(played, engine));
  }
  return code ?? 1;
}
