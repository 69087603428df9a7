/** Gates G15 and G16: a solution also works with leftover objects, and at a person's pace. */
import type { Ms } from '../../../kernel/index.ts';
import type { SourceLocation } from '../../read/index.ts';
import type { Findings } from '../findings.ts';

/** The ways in which people differ from a script, by their names in `lesson play`. */
export const habits = ['leftovers', 'slowly'] as const;
export type Habit = (typeof habits)[number];

const gates = {
  leftovers: { gate: 'G15', circumstance: 'with leftover debugging objects' },
  slowly: { gate: 'G16', circumstance: 'with pauses between its commands' },
} as const;

const readingMs: Ms = 3 * 60_000;
const pausesMs: readonly Ms[] = [45_000, 70_000, 20_000, 90_000];

/** Returns how long a person pauses before the action with this index. */
export const pauseBefore = (index: number): Ms =>
  index === 0 ? readingMs : (pausesMs[index % pausesMs.length] as Ms);

export interface MissedGoal {
  readonly id: string;
  readonly place: SourceLocation;
  /** The reason, which is appended to the finding. */
  readonly detail: string;
}

/**
 * Reports the goals that a habit makes the first solution miss. One cluster has both habits, and
 * only if that fails is each played alone.
 */
export function checkHabits(
  play: (played: readonly Habit[]) => readonly MissedGoal[],
  findings: Findings,
): void {
  const together = play(habits);
  if (together.length === 0) return;
  const alone = { leftovers: play(['leftovers']), slowly: play(['slowly']) };
  if (alone.leftovers.length + alone.slowly.length === 0)
    alone.leftovers = together.map((goal) => ({
      ...goal,
      detail: `, if it also pauses${goal.detail}`,
    }));
  for (const habit of habits) {
    const { gate, circumstance } = gates[habit];
    for (const { id, place, detail } of alone[habit]) {
      const cause = `${circumstance}, the first solution misses goal "${id}"${detail}`;
      findings.report(gate, place, cause, `goal ${id}`, habit);
    }
  }
}
