/** The catalogue's state between visits, and how it opens a lesson. */
import { parseIncidentId } from '../../../lib/incident-name.ts';
import { parseTaskName } from '../../../worker/for-lessons.ts';
import type { Difficulty, Topic } from '../../../worker/protocol.ts';
import { addressOfLesson } from '../../route/address.ts';
import { can } from '../../route/capabilities.ts';
import { untilShown } from '../../state/sessions/switch-session.ts';
import { openLesson } from '../../state/sessions/lesson-sessions.ts';
import { isFinished } from '../progress/finished.svelte.ts';
import { goToLesson } from '../../state/navigation.svelte.ts';
import { progress } from '../progress/progress.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import type { Learner } from './path.ts';

interface Filters {
  query: string;
  topic: Topic | undefined;
  difficulty: Difficulty | undefined;
}

/** Kept while a lesson is open, so that Back returns to the same results. */
export const filters: Filters = $state({ query: '', topic: undefined, difficulty: undefined });

export function clearFilters(query = ''): void {
  Object.assign(filters, { query, topic: undefined, difficulty: undefined });
}

export const learner: Learner = {
  isFinished,
  stepsOf: (id) => progress.stepsOf(id),
  get open() {
    const id = world.lessonId ?? '';
    return parseTaskName(id) || parseIncidentId(id) ? undefined : world.lessonId;
  },
};

/** Returns the target of a link to a lesson. A served cluster is shared, so there it opens a new tab. */
export const linkTarget = (): string | undefined => (can.leaveCluster ? undefined : '_blank');

/** Opens a lesson from a button. A finished one starts again with a new cluster, and stays finished. */
export async function play(id: string): Promise<void> {
  if (!can.leaveCluster) return void window.open(addressOfLesson(id), '_blank', 'noopener');
  if (isFinished(id)) await untilShown(openLesson(id, { isAnew: true }));
  goToLesson(id);
}
