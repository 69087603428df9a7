/** Asks the director what the missed goals have found, while they are on the page. */
import type { GoalFindings } from '../../../worker/for-lessons.ts';
import { offerToSnapshot } from '../../session/snapshot-parts.ts';
import { lifecycle } from '../../state/lifecycle.svelte.ts';
import { LiveQuery } from '../../state/live-query.svelte.ts';
import { world } from '../../state/world.svelte.ts';

/** Keeps the findings up to date while the calling component is mounted. */
export function watchFindings(): { readonly current: GoalFindings } {
  const query = new LiveQuery({
    about: () =>
      world.lesson?.goals.some(({ isMet }) => !isMet) === true && [
        world.lesson.id,
        world.lesson.step,
      ],
    ask: (director) => director.explainGoals(),
    intervalMs: 300,
  });
  // A snapshot's findings stay until the first answer.
  const shown = { findings: lifecycle.snapshot?.findings, resets: world.resets };
  const current = (): GoalFindings =>
    (query.last === undefined && shown.resets === world.resets ? shown.findings : query.current) ??
    {};
  $effect(() => offerToSnapshot(() => ({ findings: current() })));
  return {
    get current() {
      return current();
    },
  };
}
