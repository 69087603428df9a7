/** Parses `earlierGoals`, in which a teacher's file may list earlier editions instead of freezing them. */
import type { Goal, Step } from '../lesson.ts';
import { suggestName } from './problems.ts';
import type { YamlPart } from './yaml-part.ts';

/** Returns the key of an earlier goal's source location. */
export const earlierGoalKey = (step: string, edition: number, goal: string): string =>
  `${step}/edition-${edition}/${goal}`;

/** Returns a step's goals in every edition, each with the key of its source location. */
export const keyedEditions = ({
  id,
  goals,
  earlierGoals = [],
}: Step): { readonly goal: Goal; readonly key: string }[][] => [
  ...earlierGoals.map((earlier, i) =>
    earlier.map((goal) => ({ goal, key: earlierGoalKey(id, i + 1, goal.id) })),
  ),
  goals.map((goal) => ({ goal, key: `${id}/goal/${goal.id}` })),
];

/**
 * Returns the goals of each earlier edition, the first edition first. An item that is only an id is
 * replaced by that goal of the next edition.
 * @param current the items of `goals`.
 */
export function earlierGoalParts(
  part: YamlPart | undefined,
  current: readonly YamlPart[],
): YamlPart[][] {
  const editions: YamlPart[][] = [];
  for (const [i, [key, list]] of [...(part?.entries() ?? []).entries()].toReversed()) {
    if (key !== String(i + 1))
      list.report(`expected edition ${i + 1}: number the editions 1, 2, …`);
    const next = editions[0] ?? current;
    const items = list.items();
    if (items.length === 0 && list.isList()) list.report(`edition ${key} needs at least one goal`);
    editions.unshift(items.flatMap((item) => (item.isText() ? findGoal(item, next) : [item])));
  }
  return editions;
}

function findGoal(reference: YamlPart, goals: readonly YamlPart[]): YamlPart[] {
  const id = reference.text();
  const found = goals.find((goal) => goalIdOf(goal) === id);
  if (found !== undefined) return [found];
  reference.report(`the next edition has no goal "${id}"${suggestName(id, goals.map(goalIdOf))}`);
  return [];
}

/** Returns a goal's id. A challenge's shared goal has it as its only key. */
export function goalIdOf(goal: YamlPart): string {
  const fields = (goal.data() ?? {}) as { readonly id?: string | number };
  return String(fields.id ?? Object.keys(fields)[0] ?? '');
}
