/** Opens worlds and session files for the command line, with readable errors. */
import type { RecordedChoices, TraceSink } from '../kernel/index.ts';
import {
  type ApiResponder,
  type TimedInput,
  type WorldDefinition,
  suggestWorldNames,
  worldByName,
} from '../world/index.ts';
import {
  describeSessionProblem,
  isSessionProblem,
  parseSession,
  type SessionFile,
  sessionHeader,
  unknownWorld,
} from '../session/session-file.ts';
import { readText } from './files.ts';
import { UsageError, numberFlag, textFlag, type ParsedArguments } from './command.ts';
import { defaultWorld, resolveWorldName, withoutVersion } from '../lib/kubernetes/world-name.ts';

export interface SelectedWorld {
  readonly definition: WorldDefinition;
  readonly seed: number;
}

const defaultSeed = 1;

/** Returns the world selected by `--world`, `--rig` and `--seed`. */
export function worldOf(args: ParsedArguments): SelectedWorld {
  const isRig = args.flags['rig'] === true;
  const requested = textFlag(args, 'world');
  if (isRig && requested !== undefined && withoutVersion(requested) !== 'rig') {
    throw new UsageError(`--rig cannot be used with --world ${requested}`);
  }
  const seed = numberFlag(args, 'seed', defaultSeed);
  if (!Number.isInteger(seed)) throw new UsageError(`--seed must be a whole number, not ${seed}`);
  return selectWorld(requested ?? (isRig ? 'rig' : undefined), seed);
}

/** Returns the world that a name and a seed mean, on the command line and in the library. */
export function selectWorld(name: string = defaultWorld, seed = defaultSeed): SelectedWorld {
  const definition = worldByName(resolveWorldName(name));
  if (definition === undefined) {
    const { error, detail } = unknownWorld(name);
    if (error === 'too-large') throw new UsageError(`the world "${name}" is too large: ${detail}`);
    throw new UsageError(describeUnknownWorld(name));
  }
  return { definition, seed };
}

/** Names the world with its release for a user at a terminal. A pipe or a file gets nothing. */
export function announceWorld({ definition, seed }: SelectedWorld): void {
  if (process.stderr.isTTY) console.error(`kubarium: world ${definition.name}, seed ${seed}`);
}

function describeUnknownWorld(name: string): string {
  const { kubernetes, detail } = unknownWorld(name);
  const advice = kubernetes ? `: ${detail}` : `; available: ${suggestWorldNames(name).join(', ')}`;
  return `unknown world "${name}"${advice}`;
}

export interface OpenWorldOptions extends SelectedWorld {
  readonly epoch: number;
  readonly sink?: TraceSink;
  readonly answer?: ApiResponder;
  /** The random choices recorded by the release that started this history. */
  readonly book?: RecordedChoices | undefined;
}

/** Returns a history as a session file. */
export function sessionOf(
  { definition, seed, epoch, book }: OpenWorldOptions,
  inputs: readonly TimedInput[],
  until: number,
): SessionFile {
  return { ...sessionHeader(definition.name), seed, epoch, inputs, until, ...(book && { book }) };
}

/** Reads a session file. Throws a readable error if it is invalid. */
export async function readSessionFile(file: string): Promise<SessionFile> {
  return sessionInText(file, await readText(file));
}

/** Parses the text of a session file. Throws a UsageError if it cannot be opened. */
function sessionInText(file: string, text: string): SessionFile {
  const session = parseSession(text);
  if (isSessionProblem(session)) throw new UsageError(describeSessionProblem(file, session), 1);
  if (worldByName(session.world) === undefined) {
    throw new UsageError(`${file} uses the ${describeUnknownWorld(session.world)}`, 1);
  }
  return session;
}

/** Says on standard error that a replay will take long, since it prints nothing until its end. */
export function announceLongReplay(
  file: string,
  { until, inputs, record: savedState }: SessionFile,
): void {
  const days = Math.floor(
    Math.max(until, inputs.at(-1)?.at ?? 0, savedState?.mark.at ?? 0) / 86_400_000,
  );
  if (days < 2) return;
  process.stderr.write(
    `kubarium: ${file} lasts ${days} simulated days, so its replay can take long. Ctrl-C stops it.\n`,
  );
}
