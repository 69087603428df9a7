/** A session as data: the save, the share link, the undo and the bug report. */

import type { ApiObject } from '../api/object.ts';
import { savedJson } from '../api/saved-json.ts';
import type { RecordedChoices } from '../kernel/index.ts';
import { isObject } from '../lib/json.ts';
import { asOpenedNow } from './session-clock.ts';
import { recordProblem } from './record-validation.ts';
import { type TimedInput, isInput } from '../world/inputs/input.ts';
import { versionedWorldNames } from '../world/definition.ts';

/** What a learner does in a lesson and not in the cluster. */
export type LessonMove =
  | { readonly do: 'begin'; readonly step: string }
  /** The inputs from this moment to the next `begin` are the step's setup, not the learner's. */
  | { readonly do: 'setup'; readonly step: string }
  /** From here on the step is shown, not solved: what happens is nobody's merit. */
  | { readonly do: 'show' }
  | { readonly do: 'answer'; readonly prediction: string; readonly option: string }
  /** The options chosen, in the order in which the quiz has its answer. */
  | { readonly do: 'quiz'; readonly quiz: string; readonly answer: readonly string[] }
  /** What a goal asks for: typed, or an object that was clicked. */
  | { readonly do: 'tell'; readonly goal: string; readonly answer: string | ToldObject }
  /** The lesson's own trouble has come, as the input beside this: the number in its step. */
  | { readonly do: 'fault'; readonly step: string; readonly fault: number };

/** By name: uids are others in a later release. A machine has the kind `machine`. */
export interface ToldObject {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
}

export interface TimedMove {
  readonly at: number;
  readonly move: LessonMove;
}

/** The hash of a history up to and including a moment. */
export interface Mark {
  readonly at: number;
  readonly hash: string;
}

/**
 * What a history was like when it was kept: a later program can tell whether it plays the same, and
 * is told what to choose where its chance draws other numbers.
 */
export interface SessionRecord {
  readonly mark: Mark;
  readonly book: RecordedChoices;
  /** The moments of commands that failed: all others worked. */
  readonly failed: readonly number[];
  /** What was there: left out where there is no room for it, as in a link. */
  readonly end?: {
    /** What the user had made, without what the cluster adds to it, as manifests. */
    readonly objects: readonly ApiObject[];
    /** What the user had written, by path. */
    readonly files: Readonly<Record<string, string>>;
  };
}

/** Seed + inputs = history. */
export interface SessionFile {
  readonly format: 'kubarium-session';
  readonly version: 1;
  readonly world: string;
  readonly seed: number;
  /** Milliseconds between 1970-01-01 UTC and the world's moment 0. */
  readonly epoch: number;
  /** When its world opened; see session-clock.ts. */
  readonly openAt?: number;
  readonly inputs: readonly TimedInput[];
  /** How far the history had been played when it was saved. */
  readonly until: number;
  /** The moment that was shown, when it was an earlier one. */
  readonly at?: number;
  /** Branches left behind by acting in the past; `inputs` above is the current one. */
  readonly branches?: readonly SavedBranch[];
  /** The lesson that it is of, and what was done in it. The world knows nothing of it. */
  readonly lesson?: { readonly id: string; readonly moves: readonly TimedMove[] };
  readonly record?: SessionRecord;
  /** What another program chose, whose history this is: this one plays it by the book. */
  readonly book?: RecordedChoices;
}

export interface SavedBranch {
  readonly id: string;
  readonly forkedAt: number;
  readonly inputs: readonly TimedInput[];
  readonly until: number;
  readonly moves?: readonly TimedMove[];
  readonly record?: SessionRecord;
  readonly book?: RecordedChoices;
}

/** Refusals are values: `error` is one of these keys, with details in plain words. */
export interface Refusal {
  readonly error: 'damaged' | 'other-version' | 'unknown-world' | 'too-large';
  readonly detail: string;
  /** For a world at an unknown version: its name at each version that exists. */
  readonly available?: readonly string[];
  /** Where a text is damaged; counted from 1. */
  readonly place?: { readonly line: number; readonly column: number };
}

/** The most that a session may hold: beyond it, it is not ours. */
const mostInputs = 100_000;

/** Checks what came from outside: a file, a link, a store. */
export function readSession(value: unknown): SessionFile | Refusal {
  if (!isObject(value)) return damaged('it is not a session');
  if (value['format'] !== 'kubarium-session') return damaged('it is not a Kubarium session');
  // A program that writes texts may have written it.
  if (String(value['version']) !== '1') {
    const detail = `this is version 1, the session is version ${String(value['version'])}`;
    return { error: 'other-version', detail };
  }
  const problem = problemOf(value);
  if (problem !== undefined) return damaged(problem);
  if ((value['inputs'] as unknown[]).length > mostInputs) {
    return { error: 'too-large', detail: `more than ${mostInputs} inputs` };
  }
  return asOpenedNow({ ...value, version: 1 } as unknown as SessionFile);
}

/** Reads a session out of text. */
export function parseSession(text: string): SessionFile | Refusal {
  const found = savedJson(text);
  if ('value' in found) return readSession(found.value);
  const { line, column, problem } = found;
  return {
    ...damaged(`it is not JSON from line ${line}, column ${column} on: ${problem}`),
    place: found,
  };
}

export const isRefusal = (value: SessionFile | Refusal): value is Refusal => 'error' in value;

const damaged = (detail: string): Refusal => ({ error: 'damaged', detail });

function problemOf(value: Record<string, unknown>): string | undefined {
  if (typeof value['world'] !== 'string') return 'it names no world';
  for (const field of ['seed', 'epoch', 'until']) {
    if (!Number.isFinite(value[field])) return `its ${field} is no number`;
  }
  if (value['at'] !== undefined && !Number.isFinite(value['at'])) return 'its at is no number';
  const openAt = value['openAt'];
  if (openAt !== undefined && !Number.isFinite(openAt)) return 'its openAt is no number';
  const problem = inputsProblem(value['inputs']) ?? recordProblem(value);
  if (problem !== undefined) return problem;
  return lessonProblem(value['lesson']) ?? branchesProblem(value['branches']);
}

function branchesProblem(branches: unknown): string | undefined {
  if (branches === undefined) return undefined;
  if (!Array.isArray(branches)) return 'its branches are no list';
  for (const branch of branches) {
    if (!isObject(branch) || typeof branch['id'] !== 'string') return 'a branch has no id';
    const { inputs, moves } = branch;
    const inside =
      inputsProblem(inputs) ??
      recordProblem(branch) ??
      (moves === undefined ? undefined : movesProblem(moves));
    if (inside !== undefined) return inside;
  }
  return undefined;
}

function lessonProblem(lesson: unknown): string | undefined {
  if (lesson === undefined) return undefined;
  if (!isObject(lesson) || typeof lesson['id'] !== 'string') return 'its lesson has no id';
  return movesProblem(lesson['moves']);
}

function movesProblem(moves: unknown): string | undefined {
  if (!Array.isArray(moves)) return 'its lesson has no list of moves';
  let last = 0;
  for (const [i, timed] of moves.entries()) {
    const isTimed = isObject(timed) && isObject(timed['move']) && Number.isFinite(timed['at']);
    if (!isTimed || (timed['at'] as number) < last) return `move ${i} of its lesson has no moment`;
    last = timed['at'] as number;
  }
  return undefined;
}

function inputsProblem(inputs: unknown): string | undefined {
  if (!Array.isArray(inputs)) return 'it has no list of inputs';
  let last = 0;
  for (const [i, timed] of inputs.entries()) {
    if (!isObject(timed) || !Number.isFinite(timed['at'])) return `input ${i} has no moment`;
    const at = timed['at'] as number;
    if (at < last) return `input ${i} is earlier than the one before it`;
    last = at;
    if (!isInput(timed['input'])) return `input ${i} is of no known kind`;
  }
  return undefined;
}

/** Returns the refusal for a name that `worldByName` does not know. */
export const unknownWorld = (name: string): Refusal => ({
  error: 'unknown-world',
  detail: `there is no world named ${name}`,
  available: versionedWorldNames(name),
});
