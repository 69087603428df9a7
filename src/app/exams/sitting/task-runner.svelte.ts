/**
 * Runs the cluster of the task that is shown. The attempt keeps its own copy of each session, because
 * a reset, a review or another tab may change the one in the store of lessons.
 */
import { lessonWorldAt, type Task } from '../../../worker/for-lessons.ts';
import type { Breakpoint, Pace, SessionFile } from '../../../worker/protocol.ts';
import { keepPlaying } from '../../state/auto-pause.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { openLesson } from '../../state/sessions/lesson-sessions.ts';
import { keeper } from '../../state/sessions/saver.ts';
import { shell } from '../../workspace/console/console.svelte.ts';
import { inTurn } from '../../state/navigation.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { offersAids } from '../../workspace/guide.ts';
import { loadTaskSession, saveTaskSession } from './running.ts';
import type { Sitting } from './sitting.svelte.ts';
import { typedLines } from './task-history.ts';
import { baseRelease } from '../../../lib/kubernetes/releases.ts';

/** An input is stored at once. The simulated time and the session's record are stored this often. */
const SAVE_EVERY_MS = 5_000;

export class TaskRunner {
  /** The task whose console takes input. */
  ready = $state.raw<Task | undefined>();
  hasFailed = $state(false);
  readonly #sitting: Sitting;
  /** The task whose session the world has. */
  #open: Task | undefined;
  #requests = 0;
  /** The console's history outside the exam, while a task's own replaces it. */
  #outerHistory: readonly string[] | undefined;
  #before: { readonly pace: Pace; readonly breakpoints: readonly Breakpoint[] } | undefined;

  constructor(sitting: Sitting) {
    this.#sitting = sitting;
  }

  /** Starts storing the learner's work. Returns a function that gives the world back. */
  start(): () => void {
    const timer = setInterval(() => void this.#save(), SAVE_EVERY_MS);
    this.#sitting.saveTask = () => this.#save();
    const stopSaving = world.changes.add((change) => change === 'input' && void this.#save(true));
    const allowPause = keepPlaying('always');
    return () => {
      clearInterval(timer);
      stopSaving();
      allowPause();
      this.#sitting.saveTask = undefined;
      this.#requests += 1;
      void inTurn(async () => {
        // The learner may have left for a lesson, which is already open.
        if (this.#open && this.#open.module.lesson.id === world.lessonId) world.pause();
        await this.#close();
        if (this.#before === undefined) return;
        world.setPace(this.#before.pace);
        world.setBreakpoints(this.#before.breakpoints);
      });
    };
  }

  /** @param isReset whether to start from a new cluster. */
  show(task: Task, isReset = false): void {
    const request = (this.#requests += 1);
    this.ready = undefined;
    this.hasFailed = false;
    void inTurn(async () => {
      if (request !== this.#requests) return;
      await this.#close();
      const early = isReset ? undefined : await this.#resumedInputs(task).catch(() => undefined);
      if (early) {
        this.#takeConsole(early);
        if (request === this.#requests) this.ready = task;
      }
      const wasDemo = lifecycle.isDemo;
      const inputs = await this.#load(task, isReset, early !== undefined).catch(() => undefined);
      // The end of the first screen's demo has changed the speed.
      if (wasDemo) world.setPace(1);
      const isOpen = inputs !== undefined;
      if (isOpen) {
        this.#open = task;
        if (!early) this.#takeConsole(inputs);
        await this.#save();
      }
      if (request !== this.#requests) return;
      this.hasFailed = !isOpen;
      if (!isOpen) return void (this.ready = undefined);
      if (!early) for (const { editor } of shell.all) editor.set('');
      world.play();
      this.ready = task;
    });
  }

  /** Returns the name of the world in which a task of this attempt starts. */
  worldOf({ module }: Task): string {
    const release = this.#sitting.attempt.paper?.kubernetes ?? baseRelease;
    return lessonWorldAt(module.lesson.world, release);
  }

  /** Returns the task's inputs, if the page was reloaded and is replaying the attempt's work. */
  async #resumedInputs(task: Task): Promise<SessionFile['inputs'] | undefined> {
    await lifecycle.until(() => lifecycle.hasStarted || lifecycle.isResuming);
    if (
      lifecycle.hasStarted ||
      lifecycle.snapshot === undefined ||
      lifecycle.snapshot.at !== undefined
    )
      return undefined;
    const resumed = keeper.slot?.stored?.session;
    const saved = await loadTaskSession(this.#sitting.attempt, task.id);
    return saved && isSameWork(resumed, saved) ? saved.inputs : undefined;
  }

  #takeConsole(inputs: SessionFile['inputs']): void {
    this.#outerHistory = shell.editor.history;
    for (const { editor } of shell.all) editor.history = typedLines(inputs);
    offersAids.provide(false);
  }

  async #close(): Promise<void> {
    await this.#save();
    this.#open = undefined;
    offersAids.provide(undefined);
    if (this.#outerHistory) for (const { editor } of shell.all) editor.history = this.#outerHistory;
    this.#outerHistory = undefined;
  }

  /** Returns the inputs of the work so far; undefined if the task or that work cannot be opened. */
  async #load(
    task: Task,
    isReset: boolean,
    isResumed: boolean,
  ): Promise<SessionFile['inputs'] | undefined> {
    const { id } = task.module.lesson;
    const { attempt } = this.#sitting;
    await lifecycle.started;
    const { pace } = world.playback;
    // After a reload the exam's own speed has been restored.
    this.#before ??= { pace: pace === 1 ? 'explain' : pace, breakpoints: world.breakpoints };
    world.setPace(1);
    world.setBreakpoints([]);
    const saved = isReset ? undefined : await loadTaskSession(attempt, task.id);
    if (saved === undefined) {
      if (!isReset && attempt.opened.includes(task.id)) return undefined;
      await openLesson(id, { isAnew: true, world: this.worldOf(task) });
    } else {
      // A resumed session may already have the commands that were typed during its replay.
      if (
        world.lessonId === id &&
        ((isResumed && !lifecycle.session.isNew) || isSameWork(await exportSession(true), saved))
      )
        return saved.inputs;
      await openLesson(id, { saved: saved });
      // A new cluster in its place must not overwrite the saved one.
      if (lifecycle.session.isNew) return undefined;
    }
    return world.lessonId === id ? (saved?.inputs ?? []) : undefined;
  }

  async #save(isQuick = false): Promise<void> {
    const task = this.#open;
    const sitting = this.#sitting;
    if (task === undefined) return;
    const session = await exportSession(isQuick);
    const isCurrent = this.#open === task && session?.lesson?.id === task.module.lesson.id;
    // Nothing counts after the end, or after another tab has taken over.
    if (!isCurrent || !sitting.update()) return;
    const { at: _, ...present } = session;
    if (!(await saveTaskSession(sitting.attempt, task.id, present))) sitting.reportUnstored();
    sitting.update(({ opened }) => ({ opened: [...new Set([...opened, task.id])] }));
  }
}

/** Has no time limit, or a busy computer would lose the last commands. The learner can stop a stalled worker. */
const exportSession = async (isQuick: boolean): Promise<SessionFile | undefined> =>
  world.director?.export(isQuick).catch(() => undefined);

/** Whether the open session is the saved one, and shows its present. */
function isSameWork(open: SessionFile | undefined, saved: SessionFile): boolean {
  if (open === undefined || (open.at ?? open.until) < open.until) return false;
  return (
    JSON.stringify([open.inputs, open.lesson]) === JSON.stringify([saved.inputs, saved.lesson])
  );
}
