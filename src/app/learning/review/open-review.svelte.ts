/** The review of the open challenge, incident or last task. The panel and the report show the same one. */
import { type RepairReview, upTo } from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { world } from '../../state/world.svelte.ts';
import { loadLesson, loadSolutions } from '../library/lessons.ts';
import { requestReview } from './request-review.ts';

class OpenReview {
  #latest = $state.raw<{ key: string; review: Promise<RepairReview> }>();
  readonly #solvedAt = $derived(
    world.lesson?.steps.find(({ id }) => id === world.lesson?.step)?.solvedAt,
  );
  /** Changes when the work ends in another way. */
  readonly key = $derived(`${world.lessonId} ${world.playback.branch} ${this.#solvedAt}`);

  get current(): Promise<RepairReview> | undefined {
    return this.#latest?.key === this.key ? this.#latest.review : undefined;
  }

  /** Reviews the repair that met the goals. Later experiments do not replace that review. */
  start(signal?: AbortSignal): void {
    if (this.#solvedAt === undefined || this.current === undefined)
      void this.update(this.#solvedAt, signal);
  }

  /** Reviews the cluster at a time, by default after the last action. Unchanged work is not replayed again. */
  async update(at?: number, signal?: AbortSignal): Promise<void> {
    const [key, solvedAt] = [this.key, this.#solvedAt];
    const current = world.lesson?.step;
    const session = await world.director?.export();
    if (session?.lesson === undefined || key !== this.key || signal?.aborted) return;
    const { id } = session.lesson;
    const review = Promise.all([loadLesson(id), loadSolutions(id)]).then(([module, solutions]) => {
      const step = (module.lesson.kind ?? 'lesson') === 'lesson' ? current : undefined;
      const until = at ?? lastActionAt(session, solvedAt);
      return requestReview(upTo(session, until), { module, solutions, step }, signal);
    });
    this.#latest = { key, review };
    signal?.addEventListener('abort', () => {
      if (this.#latest?.review === review) this.#latest = undefined;
    });
  }
}

/** Leaves out the time for which the page was only left open. */
function lastActionAt({ inputs, lesson }: SessionFile, solvedAt = 0): number {
  const last = inputs.findLast(({ input }) => input.type !== 'resize');
  return Math.max(solvedAt, last?.at ?? 0, lesson?.moves.at(-1)?.at ?? 0);
}

export const openReview = new OpenReview();
