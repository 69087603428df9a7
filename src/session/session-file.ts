/** The session format, used for saves, share links, undo and bug reports. */

import { depthProblem, exceededLimit, type SessionLimit, sizeProblem } from './session-limits.ts';
import type { ApiObject } from '../api/object.ts';
import { parseLenientJson } from '../api/lenient-json.ts';
import type { RecordedChoices } from '../kernel/index.ts';
import { isObject } from '../lib/json.ts';
import { openingOf, shiftToCurrentOpening } from './session-clock.ts';
import { savedStateProblem } from './saved-state-validation.ts';
import { type TimedInput, isInput } from '../world/inputs/input.ts';
import {
  versionedWorldNames,
  isWorldTooLarge,
  maxFleetWorkers,
  maxWorkers,
  worldOfStoredSession,
} from '../world/definition.ts';
import {
  missingReleaseText,
  versionOfWorld,
  withoutVersion,
} from '../lib/kubernetes/world-name.ts';
import { currentRevision } from '../lib/corrections.ts';
import { pinRevisions } from './session-revision.ts';
import type { FileAttributes } from '../lib/file-attributes.ts';

/** A learner's action in a lesson that does not affect the cluster. */
export type LessonMove =
  /** `edition` is that of the step's goals. Release 0.1.0 stored none, and had only the first. */
  | { readonly do: 'begin'; readonly step: string; readonly edition?: number }
  /** The inputs from this moment to the next `begin` are the step's setup, not the learner's. */
  | { readonly do: 'setup'; readonly step: string }
  /** From here on "Show me" solves the step, which earns no credit. */
  | { readonly do: 'show' }
  /** The learner has asked for an incident's report. A later repair earns no credit. */
  | { readonly do: 'give-up' }
  | RestoreMove
  | TrialMove
  | { readonly do: 'answer'; readonly prediction: string; readonly option: string }
  /** The chosen options, in the same form as the quiz's answer. */
  | { readonly do: 'quiz'; readonly quiz: string; readonly answer: readonly string[] }
  /** An answer to a goal: typed text, or a clicked object. */
  | { readonly do: 'tell'; readonly goal: string; readonly answer: string | ClickedObject }
  /** Marks the accompanying input as the step's scripted fault with this index. */
  | { readonly do: 'fault'; readonly step: string; readonly fault: number };

/** The result of testing the step's goals on a copy of the cluster. */
export interface TrialMove {
  readonly do: 'trial';
  readonly met: readonly string[];
  /** Also has the fields of a lesson's `TrialMiss`. The goals after this one were not tested. */
  readonly missed?: { readonly goal: string };
}

/** Everything before this move built a working cluster. It is not the learner's work, and earns nothing. */
export interface RestoreMove {
  readonly do: 'restore';
  /** The learner's histories on earlier clusters. The steps that their replays solve still count. */
  readonly attempts?: readonly SessionFile[];
  /** The learner's `begin`, `answer` and `quiz` moves on earlier clusters. */
  readonly moves?: readonly LessonMove[];
}

/**
 * A clicked object, by name, since uids differ between releases. A machine has the kind `machine`.
 */
export interface ClickedObject {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
}

export interface TimedMove {
  readonly at: number;
  readonly move: LessonMove;
}

/** The hash of a history up to and including a time. */
export interface HistoryFingerprint {
  readonly at: number;
  readonly hash: string;
}

/**
 * The state of a history when it was saved. With it, a later release checks whether its replay is
 * the same, and replays the recorded random choices if not. It says nothing about the inputs after its own time.
 */
export interface SavedState {
  /** The stored format names this `mark`, and the whole saved state `record`. */
  readonly mark: HistoryFingerprint;
  /** The revision of the release that made the saved state. Absent means 0. */
  readonly revision?: number;
  readonly book: RecordedChoices;
  /** The times of the commands that failed. */
  readonly failed: readonly number[];
  /** The times of the commands that were still running. Releases up to 1.0.0 stored none. */
  readonly running?: readonly number[];
  /** For each typed line and script, its `OutputDigest`, or '' if its output is not compared. */
  readonly outputs?: readonly string[];
  /** The Pods and containers, by `Workload.group`. Releases up to 1.2.0 stored none. */
  readonly ready?: Readonly<Record<string, RecordedWorkloads>>;
  /** The user's objects and files. It and `outputs` are omitted where space is short, as in a link. */
  readonly end?: RecordedFiles & {
    /** The user's objects as manifests, without the fields that the cluster adds. */
    readonly objects: readonly RecordedObject[];
    /** Releases up to 1.2.0 stored none. */
    readonly digests?: WorkDigests;
  };
}

/** The work that is compared but not copied, as pairs of a name and a digest. Replicas share a name. */
export interface WorkDigests {
  /** The changes to objects that the cluster came with. */
  readonly edits: readonly (readonly [name: string, digest: string])[];
  /** The files that `exec` wrote in containers and their volumes. */
  readonly files: readonly (readonly [name: string, digest: string])[];
}

/** How many replicas were ready, and how often all of them had restarted. */
export interface RecordedWorkloads {
  readonly ready: number;
  readonly restarts: number;
}

export interface RecordedFiles {
  /** The texts of the user's files, by path on the laptop, or by `MACHINE:PATH`. */
  readonly files: Readonly<Record<string, string>>;
  /** Those that are not the usual ones, by the same names. Releases up to 1.1.0 did not store this. */
  readonly attributes?: Readonly<Record<string, FileAttributes>>;
  /** The files beyond the limits. */
  readonly leftOut?: { readonly count: number; readonly largest: string };
}

/** A manifest, with the name of its cluster if the world has several. */
export type RecordedObject = ApiObject & { readonly cluster?: string };

/** Seed + inputs = history. */
export interface SessionFile {
  readonly format: 'kubarium-session';
  readonly version: 1;
  /** The revision of the release that saved the file: see session-revision.ts. */
  readonly revision?: number;
  readonly world: string;
  readonly seed: number;
  /** Milliseconds between 1970-01-01 UTC and the world's time 0. */
  readonly epoch: number;
  /** When its world opened; see session-clock.ts. */
  readonly openAt?: number;
  readonly inputs: readonly TimedInput[];
  /** How far the history had been played when it was saved. */
  readonly until: number;
  /** The time that was shown, if it was before `until`. */
  readonly at?: number;
  /** Branches left behind by acting in the past; `inputs` above is the current one. */
  readonly branches?: readonly SavedBranch[];
  /** The session's lesson and the learner's moves. They do not affect the world. */
  readonly lesson?: { readonly id: string; readonly moves: readonly TimedMove[] };
  readonly record?: SavedState;
  /** The revision and the random choices of the release that started this history. */
  readonly book?: RecordedChoices;
}

export interface SavedBranch {
  readonly id: string;
  readonly forkedAt: number;
  readonly inputs: readonly TimedInput[];
  readonly until: number;
  readonly moves?: readonly TimedMove[];
  /** Set if the current branch is an unfinished "What if?" that can repeat this one's later inputs. */
  readonly whatIf?: 'requested' | 'offered';
  /** Set if the user has left this branch to look at an experiment, whose run is the current branch. */
  readonly leftFor?: SavedExperiment;
  readonly record?: SavedState;
  readonly book?: RecordedChoices;
}

export interface SavedExperiment {
  readonly name: string;
  /** Whether the branch has inputs of the user, and so is worth keeping. */
  readonly isChanged: boolean;
  /** The time at which the user has left their own branch, and whether that was playing. */
  readonly at: number;
  readonly isPlaying: boolean;
}

/** The reason why a session cannot be opened. It is returned, not thrown. */
export interface SessionProblem {
  readonly error: 'damaged' | 'other-version' | 'unknown-world' | 'too-large' | 'cancelled';
  readonly detail: string;
  /** The name of an unknown world. */
  readonly world?: string;
  /** Set if only that world's version of Kubernetes is unknown. */
  readonly kubernetes?: string;
  /** The limit that a session or a world exceeds. */
  readonly limit?: SessionLimit;
  /** The position of a syntax error, counted from 1. */
  readonly place?: { readonly line: number; readonly column: number };
}

/** Returns the first fields of a session that this release saves. */
export const sessionHeader = (
  world: string,
): Pick<SessionFile, 'format' | 'version' | 'revision' | 'world' | 'openAt'> => ({
  format: 'kubarium-session',
  version: 1,
  revision: currentRevision,
  world,
  ...openingOf(world),
});

/** Validates an untrusted session from a file, a link or a store. */
export function readSession(value: unknown): SessionFile | SessionProblem {
  if (!isObject(value)) return damaged('not a JSON object');
  if (value['format'] !== 'kubarium-session') return damaged('not a Kubarium session');
  const tooDeep = depthProblem(value);
  if (tooDeep !== undefined) return tooDeep;
  // Accept the version as a string too; some tools write it that way.
  if (String(value['version']) !== '1') {
    const detail = `expected version 1, found ${String(value['version'])}`;
    return { error: 'other-version', detail };
  }
  const problem = problemOf(value);
  if (problem !== undefined) return damaged(problem);
  const world = worldOfStoredSession(value['world'] as string);
  const given = { ...value, version: 1, world } as unknown as SessionFile;
  if (isWorldTooLarge(given.world)) return unknownWorld(given.world);
  const session = pinRevisions(shiftToCurrentOpening(given));
  return sizeProblem(given) ?? sizeProblem(session) ?? session;
}

/** Parses and validates a session from JSON text. */
export function parseSession(text: string): SessionFile | SessionProblem {
  const found = parseLenientJson(text);
  if ('value' in found) return readSession(found.value);
  const { line, column, problem } = found;
  return {
    ...damaged(`invalid JSON at line ${line}, column ${column}: ${problem}`),
    place: found,
  };
}

export const isSessionProblem = (value: SessionFile | SessionProblem): value is SessionProblem =>
  'error' in value;

/** Says in English why a file cannot be opened. */
export function describeSessionProblem(file: string, { error, detail }: SessionProblem): string {
  const what = {
    damaged: 'is damaged',
    'other-version': 'has an unsupported version',
    'unknown-world': 'uses an unknown world',
    'too-large': 'is too large',
    cancelled: 'was not opened',
  };
  return `${file} ${what[error]}: ${detail}`;
}

const damaged = (detail: string): SessionProblem => ({ error: 'damaged', detail });

function problemOf(value: Record<string, unknown>): string | undefined {
  if (typeof value['world'] !== 'string') return '"world" must be a string';
  for (const field of ['seed', 'epoch', 'until']) {
    if (!Number.isFinite(value[field])) return `"${field}" must be a number`;
  }
  if (value['at'] !== undefined && !Number.isFinite(value['at'])) return '"at" must be a number';
  if (!Number.isInteger(value['revision'] ?? 0)) return '"revision" must be a whole number';
  const openAt = value['openAt'];
  if (openAt !== undefined && !Number.isFinite(openAt)) return '"openAt" must be a number';
  const problem = inputsProblem(value['inputs']) ?? savedStateProblem(value);
  if (problem !== undefined) return problem;
  return lessonProblem(value['lesson']) ?? branchesProblem(value['branches']);
}

function branchesProblem(branches: unknown): string | undefined {
  if (branches === undefined) return undefined;
  if (!Array.isArray(branches)) return '"branches" must be a list';
  for (const branch of branches) {
    if (!isObject(branch) || typeof branch['id'] !== 'string') return 'a branch has no id';
    if (!Number.isFinite(branch['until'])) return '"until" of a branch must be a number';
    const { inputs, moves, leftFor } = branch;
    if (leftFor !== undefined && !isSavedExperiment(leftFor))
      return '"leftFor" of a branch must have a name and a time';
    const inside =
      inputsProblem(inputs) ??
      savedStateProblem(branch) ??
      (moves === undefined ? undefined : movesProblem(moves));
    if (inside !== undefined) return inside;
  }
  return undefined;
}

const isSavedExperiment = (value: unknown): boolean =>
  isObject(value) && typeof value['name'] === 'string' && Number.isFinite(value['at']);

function lessonProblem(lesson: unknown): string | undefined {
  if (lesson === undefined) return undefined;
  if (!isObject(lesson) || typeof lesson['id'] !== 'string') return 'the lesson has no id';
  return movesProblem(lesson['moves']);
}

function movesProblem(moves: unknown): string | undefined {
  if (!Array.isArray(moves)) return '"moves" must be a list';
  let last = 0;
  for (const [i, timed] of moves.entries()) {
    const isTimed = isObject(timed) && isObject(timed['move']) && Number.isFinite(timed['at']);
    if (!isTimed || (timed['at'] as number) < last)
      return `move ${i} of the lesson has no valid time`;
    const { edition = 1 } = timed['move'] as { readonly edition?: number };
    if (!Number.isInteger(edition) || edition < 1)
      return `move ${i} of the lesson has no valid edition`;
    const move = timed['move'] as Record<string, unknown>;
    const problem = restoreProblem(move) ?? trialProblem(move);
    if (problem !== undefined) return `move ${i} of the lesson ${problem}`;
    last = timed['at'] as number;
  }
  return undefined;
}

/** Each attempt has solved another step, so no lesson needs as many. */
const maxAttempts = 200;

function restoreProblem(move: Record<string, unknown>): string | undefined {
  if (move['do'] !== 'restore') return undefined;
  const { attempts = [], moves = [] } = move;
  if (!Array.isArray(moves) || !moves.every(isObject)) return 'has no valid list of earlier moves';
  if (!Array.isArray(attempts) || attempts.length > maxAttempts)
    return 'has no valid list of earlier attempts';
  const problem = attempts.map(readSession).find(isSessionProblem);
  return problem && `has an invalid earlier attempt: ${problem.detail}`;
}

function trialProblem({ do: type, met, missed = {} }: Record<string, unknown>): string | undefined {
  const isValid = type !== 'trial' || (Array.isArray(met) && isObject(missed));
  return isValid ? undefined : 'has no valid result of a trial';
}

function inputsProblem(inputs: unknown): string | undefined {
  if (!Array.isArray(inputs)) return '"inputs" must be a list';
  let last = 0;
  for (const [i, timed] of inputs.entries()) {
    if (!isObject(timed) || !Number.isFinite(timed['at'])) return `input ${i} has no valid time`;
    const at = timed['at'] as number;
    if (at < last) return `input ${i} is earlier than the one before it`;
    last = at;
    if (!isInput(timed['input'])) return `input ${i} is not a valid input`;
  }
  return undefined;
}

/** Returns the refusal for a name that `worldByName` does not know. */
export function unknownWorld(world: string): SessionProblem {
  if (isWorldTooLarge(world)) {
    return world.startsWith('fleet-')
      ? exceededLimit(maxFleetWorkers, 'fleet')
      : exceededLimit(maxWorkers, 'workers');
  }
  const error = 'unknown-world';
  const kubernetes = versionOfWorld(world);
  if (kubernetes && versionedWorldNames(world).length > 0)
    return { error, world, kubernetes, detail: missingReleaseText(kubernetes) };
  const name = kubernetes ? withoutVersion(world) : world;
  return { error, world: name, detail: `unknown world ${name}` };
}
