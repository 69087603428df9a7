/** `lesson par`: the lowest cost of each step over all solutions, in each measure. */
import type { StepCost } from '../../../lesson/lesson.ts';
import type { LessonSource } from '../../../lesson/read/index.ts';
import { noCache } from '../../../lesson/check/play-cache.ts';
import { checkpointName } from '../../../lesson/check/play-solution.ts';
import { playAll } from '../../../lesson/check/play-all.ts';

type Measure = keyof StepCost;

const measures: readonly (readonly [string, Measure])[] = [
  ['ACTIONS', 'actions'],
  ['OBJECTS', 'objects'],
  ['SECONDS', 'seconds'],
  ['UNREADY-SECONDS', 'unreadySeconds'],
];

/** Returns the table. A step that no solution solves has dashes. */
export function parTable(source: LessonSource): string {
  const { steps } = source.lesson;
  const { solutions } = playAll(source, [], 0, noCache);
  const width = Math.max(4, ...steps.map(({ id }) => id.length));
  const rows = steps.map(({ id }) => {
    const costs = [...solutions.values()].flatMap(
      (results) => results.get(checkpointName(id, 'acted'))?.cost ?? [],
    );
    const least = (measure: Measure): string =>
      costs.length === 0 ? '-' : String(Math.min(...costs.map((cost) => cost[measure])));
    return [
      id.padEnd(width),
      ...measures.map(([head, measure]) => least(measure).padStart(head.length)),
    ];
  });
  const heads = ['STEP'.padEnd(width), ...measures.map(([head]) => head)];
  return [heads, ...rows].map((cells) => `${cells.join('   ')}\n`).join('');
}
