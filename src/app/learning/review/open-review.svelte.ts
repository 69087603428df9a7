/** The review of the open challenge or incident. The panel and the report show the same one. */
import type { RepairReview } from '../../../worker/for-lessons.ts';
import type { SessionFile } from '../../../worker/protocol.ts';
import { world } from '../../state/world.svelte.ts';
import { loadLesson, loadSolutions } from '../library/lessons.ts';
import { requestReview } from './request-review.ts';

class OpenReview {
  #latest = $state.raw<{ key: string; review: Promise<RepairReview> }>();
  readonly #solvedAt = $derived(world.lesson?.steps[0]?.solvedAt);
  /** Changes when the work ends in another way. */
  readonly key = $derived(`${world.lessonId} ${world.playback.branch} ${this.#solvedAt}`);

  get current(): Promise<RepairReview> | undefined {
    return this.#latest?.key === this.key ? this.#latest.review : undefined;
  }

  /** Reviews the cluster as the learner's last action left it. Unchanged work is not replayed again. */
  async update(): Promise<void> {
    const [key, solvedAt] = [this.key, this.#solvedAt];
    const session = await world.director?.export();
    if (session?.lesson === undefined || key !== this.key) return;
    const { id } = session.lesson;
    const review = Promise.all([loadLesson(id), loadSolutions(id)]).then(([module, solutions]) =>
      requestReview(upToLastAction(session, solvedAt), { module, solutions }),
    );
    this.#latest = { key, review };
  }
}

/** Leaves out the time for which the page was only left open. */
function upToLastAction({ at: _, ...session }: SessionFile, solvedAt = 0): SessionFile {
  const last = session.inputs.findLast(({ input }) => input.type !== 'resize');
  const until = Math.max(solvedAt, last?.at ?? 0, session.lesson?.moves.at(-1)?.at ?? 0);
  return { ...session, until, inputs: session.inputs.filter(({ at }) => at <= until) };
}

export const openReview = new OpenReview();
