/** The branches of a session: every history that was played, none forgotten. */
import { type RecordedChoices, timeResolution } from '../../kernel/index.ts';
import { worldByName } from '../../world/bare.ts';
import { openingOf } from '../../world/session-clock.ts';
import { branchViews, isBeginningOf, partingOf, wordsOf } from './branches.ts';
import type { EngineOptions } from '../engine.ts';
import {
  type Played,
  beginningOf,
  inputsOf,
  isMove,
  endsShown,
  merge,
  momentAfter,
  movesOf,
  scriptedAt,
} from './played.ts';
import type {
  Branch,
  Crash,
  Lesson,
  Playback,
  SessionFile,
  SessionRecord,
  TakenBack,
} from '../protocol.ts';

/** The world's clock in a new session: a fixed moment, so that the same seed is the same world. */
const defaultEpoch = Date.UTC(2026, 0, 5, 8, 0, 0);

export interface BranchState {
  readonly id: string;
  readonly inputs: Played[];
  /** How far it has been played. */
  until: number;
  /** What it was like when it was kept last. */
  record?: SessionRecord | undefined;
  /** What another program chose that has begun it. */
  book?: RecordedChoices | undefined;
  /** It was saved, and this program has not played it yet. */
  needsMigration?: boolean;
}

export class Timeline {
  readonly world: string;
  readonly seed: number;
  readonly epoch: number;
  /** The lesson that it is of: its data is kept apart from the session. */
  lesson: Lesson | undefined;
  readonly branches = new Map<string, BranchState>();
  current: BranchState;
  private lessonId: string | undefined;
  private made = 0;
  private told: { readonly key: string; readonly views: readonly Branch[] } | undefined;

  constructor(world: string, seed: number, epoch: number, openAt: number) {
    this.world = world;
    this.seed = seed;
    this.epoch = epoch;
    this.current = this.add([], openAt);
  }

  /** A history that begins when its world opens. */
  static fresh(world: string, seed: number, openAt: number): Timeline {
    return new Timeline(world, seed, defaultEpoch - openAt, openAt);
  }

  /** A saved session with all its branches. */
  static of(session: SessionFile): Timeline {
    const { world, seed, epoch, until, branches = [], lesson } = session;
    const inputs = merge(session.inputs, lesson?.moves);
    // A history goes on at least as far as what was done in it.
    const end = (last: Played | undefined, least: number) => Math.max(last?.at ?? 0, least);
    const timeline = new Timeline(world, seed, epoch, end(inputs.at(-1), until));
    timeline.lessonId = lesson?.id;
    timeline.current.inputs.push(...inputs);
    Object.assign(timeline.current, asSaved(session));
    for (const saved of branches) {
      const others = merge(saved.inputs, saved.moves);
      Object.assign(timeline.add(others, end(others.at(-1), saved.until)), asSaved(saved));
    }
    return timeline;
  }

  /** Whether both have the same world, from its first moment on. */
  isAsWorldOf({ world, seed, epoch }: Timeline): boolean {
    return this.world === world && this.seed === seed && this.epoch === epoch;
  }

  /** How an engine of this session begins, with these inputs. */
  past(
    inputs: readonly Played[],
    descriptions: NonNullable<EngineOptions['descriptions']>,
  ): EngineOptions {
    const { world, seed, epoch, lesson } = this;
    const definition = worldByName(world);
    if (definition === undefined) throw new Error(`there is no world named ${world}`);
    const { book } = this.current;
    return { definition, seed, epoch, inputs, lesson, descriptions, book };
  }

  /** Leaves the present branch at `now` with the inputs up to then. */
  fork(now: number, inputs = this.current.inputs.filter(({ at }) => at <= now)): void {
    const { current: left } = this;
    this.current = this.add([...inputs], now);
    this.current.book = left.book;
    // What only repeats the beginning of another one is no branch: taking back leaves many such.
    const others = [...this.branches.values()].filter((branch) => branch !== left);
    if (others.some((other) => isBeginningOf(left, other))) this.branches.delete(left.id);
  }

  /**
   * Writes down what is done now; gives its moment.
   * @param reached how far the history has come that is shown: acting in the past forks.
   */
  record(reached: number, played: (at: number) => Played): number {
    const next = momentAfter(reached);
    // An input that has not had its moment yet is no past.
    if (next < this.current.until) this.fork(reached);
    const { current } = this;
    const at = Math.max(next, current.inputs.at(-1)?.at ?? 0);
    current.inputs.push(played(at));
    current.until = at;
    return at;
  }

  /** The present branch has been played up to a moment. */
  reach(now: number): void {
    this.current.until = Math.max(this.current.until, now);
  }

  /** What the page is told of the session, when it is shown a moment. */
  playbackAt(now: number): Pick<Playback, 'openAt' | 'until' | 'branch' | 'branches' | 'canUndo'> {
    const { until, id } = this.current;
    const openAt = worldByName(this.world)?.openAt ?? 0;
    return { openAt, until, branch: id, branches: this.views, canUndo: this.canTakeBack(now) };
  }

  /** How many inputs of the present branch have happened by a moment. */
  seenBy(now: number): number {
    const { inputs, until } = this.current;
    return now >= until - timeResolution
      ? inputs.length
      : inputs.filter(({ at }) => at <= now).length;
  }

  /** Whether something was done by a moment that can be taken back. */
  canTakeBack(now: number): boolean {
    return this.lastDone(now) >= 0;
  }

  /** Forks off before the last input that is seen at a moment; says which, if there was one. */
  takeBack(now: number): TakenBack | undefined {
    const { current: left } = this;
    const done = this.lastDone(now);
    const last = left.inputs[done];
    if (last === undefined || isMove(last)) return undefined;
    this.fork(last.at - timeResolution, left.inputs.slice(0, done));
    // What was left may live on as the beginning of another one only.
    const others = [...this.branches.values()].filter((branch) => branch !== this.current);
    const home = others.find((other) => other === left || isBeginningOf(left, other));
    return { what: wordsOf(last.input), at: last.at, branch: home?.id ?? this.current.id };
  }

  /**
   * Forks off right after a step of the lesson began; gives where.
   * @param isShown whether the new branch is there to be watched: the one that is left stays as it is.
   */
  beginAgain(step: string, now: number, isShown: boolean): number | undefined {
    const { current: left } = this;
    const past = beginningOf(left.inputs, step, now);
    const at = past?.at(-1)?.at;
    if (past === undefined || at === undefined) return undefined;
    if (isShown) {
      this.current = this.add([...past, { at, move: { do: 'show' } }], at);
      this.current.book = left.book;
    } else this.fork(at, past);
    this.forgetShown(left);
    return at;
  }

  switchTo(branch: BranchState): void {
    const { current: left } = this;
    this.current = branch;
    this.forgetShown(left);
  }

  /** What was only shown is over when one leaves it. */
  private forgetShown(left: BranchState): void {
    if (left !== this.current && endsShown(left.inputs)) this.branches.delete(left.id);
  }

  /** @param at the moment that is shown, when it is not the end of the present branch. */
  session(at = this.current.until): SessionFile {
    const { world, seed, epoch, current } = this;
    const lesson = this.lesson?.id ?? this.lessonId;
    const others = [...this.branches.values()].filter((branch) => branch !== current);
    return {
      format: 'kubarium-session',
      version: 1,
      world,
      seed,
      epoch,
      ...openingOf(world),
      inputs: inputsOf(current.inputs),
      until: current.until,
      ...(at < current.until ? { at } : {}),
      ...toldOf(current),
      ...(others.length === 0
        ? {}
        : {
            branches: others.map((branch) => ({
              id: branch.id,
              forkedAt: partingOf(branch, current),
              inputs: inputsOf(branch.inputs),
              until: branch.until,
              ...toldOf(branch),
              ...(lesson === undefined ? {} : { moves: movesOf(branch.inputs) }),
            })),
          }),
      ...(lesson === undefined ? {} : { lesson: { id: lesson, moves: movesOf(current.inputs) } }),
    };
  }

  /** What is told when the world has thrown something. */
  crash(error: unknown, lastGood: number): Crash {
    const message =
      error instanceof Error ? `${error.message}\n${error.stack ?? ''}` : String(error);
    return { message, lastGood, session: this.session(lastGood) };
  }

  /** As they are seen from the present one. */
  get views(): readonly Branch[] {
    const { branches, current, made } = this;
    const key = `${made} ${branches.size} ${current.id} ${current.inputs.length}`;
    if (this.told?.key !== key) {
      this.told = { key, views: branchViews(branches.values(), current) };
    }
    return this.told.views;
  }

  /**
   * Index of the last input that is seen at a moment; -1: there is none. What a lesson has set up
   * before its first step is not of the learner's doing, nor is the trouble that it makes later.
   */
  private lastDone(now: number): number {
    const { inputs } = this.current;
    const begun = inputs.findIndex(isMove);
    const scripted = scriptedAt(inputs);
    const done = inputs
      .slice(0, this.seenBy(now))
      .findLastIndex((played) => !isMove(played) && !scripted.has(played.at));
    return done > begun ? done : -1;
  }

  private add(inputs: Played[], until: number): BranchState {
    this.made += 1;
    const id = `b${this.made}`;
    const branch = { id, inputs, until };
    this.branches.set(id, branch);
    return branch;
  }
}

/** What is kept beside a branch's inputs. */
const toldOf = ({ record, book }: BranchState): Pick<SessionFile, 'record' | 'book'> => ({
  ...(record === undefined ? {} : { record }),
  ...(book === undefined ? {} : { book }),
});

const asSaved = ({ record, book }: Pick<SessionFile, 'record' | 'book'>): Partial<BranchState> => ({
  record,
  book,
  needsMigration: true,
});
