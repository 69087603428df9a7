/** Computes how much of an exam a learner has covered. */
import type { Bilingual, CatalogueEntry, ExamDomain } from '../../../worker/protocol.ts';

export interface TopicCoverage {
  readonly id: string;
  readonly title: Bilingual;
  /** The ids of the lessons that teach it, in the order of the path. */
  readonly lessons: readonly string[];
  /** `covered` needs all of its lessons, `started` one. */
  readonly state: 'no-lesson' | 'new' | 'started' | 'covered';
}

/** Returns the coverage of each bullet of a domain. */
export function topicsOf(
  { bullets }: ExamDomain,
  path: readonly CatalogueEntry[],
  isFinished: (id: string) => boolean,
): TopicCoverage[] {
  return Object.entries(bullets).map(([id, title]) => {
    const lessons = path.filter((entry) => entry.bullets.includes(id)).map((entry) => entry.id);
    const finished = lessons.filter(isFinished).length;
    return { id, title, lessons, state: stateOf(finished, lessons.length) };
  });
}

function stateOf(finished: number, all: number): TopicCoverage['state'] {
  if (all === 0) return 'no-lesson';
  if (finished === 0) return 'new';
  return finished === all ? 'covered' : 'started';
}
