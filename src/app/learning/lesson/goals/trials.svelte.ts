/** Runs the open step's trials in a worker when they are due, and records their result in the session. */
import { untrack } from 'svelte';
import { lifecycle } from '../../../state/lifecycle.svelte.ts';
import { shownMoment } from '../../../state/live-query.svelte.ts';
import { world } from '../../../state/world.svelte.ts';
import { TaskWorker } from '../../../state/connection/task-worker.ts';
import { upTo } from '../../../../worker/for-lessons.ts';
import { lesson } from '../lesson.svelte.ts';

class Trials {
  /** Names the state that is due for a test. The past already has its result, further on. */
  readonly due = $derived.by(() => {
    const { trialAt = Infinity } = world.lesson ?? {};
    const moment = shownMoment();
    const isDue = world.now >= trialAt && moment !== undefined && !lifecycle.isInPast;
    return isDue ? [world.lessonId, moment, trialAt].join() : undefined;
  });
  #failed = $state<string>();

  /** Whether the worker could not be loaded, or the test failed. */
  get hasFailed(): boolean {
    return this.due !== undefined && this.#failed === this.due;
  }

  retry(): void {
    this.#failed = undefined;
  }

  async run(worker: TaskWorker): Promise<void> {
    const { due } = this;
    const { module } = lesson;
    const { step, earlierEdition } = world.lesson ?? {};
    try {
      const whole = await world.director?.export();
      if (whole === undefined || module === undefined || due !== this.due) return;
      const session = upTo(whole, world.now);
      const tried = { step, earlierEdition };
      const result = await worker.call((marker) => marker.runTrials(session, module.lesson, tried));
      if (due === this.due) await world.move(result);
    } catch {
      if (due === this.due) this.#failed = due;
    } finally {
      worker.stop();
    }
  }
}

export const trials = new Trials();

$effect.root(() => {
  $effect(() => {
    if (trials.due === undefined || trials.hasFailed || lesson.module === undefined) return;
    const worker = new TaskWorker();
    void untrack(() => trials.run(worker));
    return () => worker.stop();
  });
});
