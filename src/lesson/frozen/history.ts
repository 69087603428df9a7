/** Joins an entry's frozen editions with those in its own file, and gives each its number. */
import { withoutVersion } from '../../lib/kubernetes/world-name.ts';
import { withEarlierValues } from '../earlier-values.ts';
import { acceptedReleases, type LessonWorld } from '../lesson-world.ts';
import type { Problems, SourceLocation } from '../read/problems.ts';
import type { FrozenEdition, Unfrozen, WrittenEdition } from './frozen-file.ts';
import { indexFile, restoreAdvice } from './frozen-index.ts';
import { formatWorld, withFrozenReleases } from './frozen-world.ts';

interface Written {
  readonly written: WrittenEdition;
}

export interface History<Edition> {
  readonly world: LessonWorld;
  /** The editions of each step. The last is today's. */
  readonly steps: ReadonlyMap<string, readonly Edition[]>;
}

/** A frozen file whose goals have been parsed. */
export interface FrozenRelease<Edition> {
  readonly world: LessonWorld;
  readonly editions: readonly (FrozenEdition & { readonly parsed: Edition })[];
}

/** @param place where a change is reported that would invalidate stored sessions. */
export function joinHistory<Edition extends Written>(
  own: History<Edition>,
  releases: readonly FrozenRelease<Edition>[],
  place: SourceLocation,
  problems: Problems,
): History<Edition> & { readonly unfrozen: Unfrozen | undefined } {
  const frozen = historyOf(releases);
  const world = frozen ? withFrozenReleases(own.world, frozen.world) : own.world;
  for (const cause of frozen ? breakingChanges(frozen, { ...own, world }) : [])
    problems.add(place, cause);
  const steps = new Map(
    [...own.steps].map(([step, all]) => [step, joinEditions(frozen?.steps.get(step) ?? [], all)]),
  );
  const editions = [...steps].flatMap(([step, all]) =>
    all
      .map(({ written }, i) => ({ ...written, step, number: i + 1 }))
      .slice(frozen?.steps.get(step)?.length),
  );
  const isFrozen =
    frozen && editions.length === 0 && formatWorld(world) === formatWorld(frozen.world);
  return { world, steps, unfrozen: isFrozen ? undefined : { world, editions } };
}

function historyOf<Edition>(
  releases: readonly FrozenRelease<Edition>[],
): History<Edition> | undefined {
  const steps = new Map<string, Edition[]>();
  for (const { step, number, part, parsed } of releases.flatMap(({ editions }) => editions)) {
    const earlier = steps.get(step) ?? [];
    if (number !== earlier.length + 1) {
      part.report(
        `expected edition ${earlier.length + 1} of "${step}": ${indexFile} is incomplete or out of order; ${restoreAdvice}`,
      );
    }
    steps.set(step, [...earlier, parsed]);
  }
  const newest = releases.at(-1);
  return newest && { world: newest.world, steps };
}

/** @param own has several editions if the file has `earlierGoals`. Frozen ones take their place. */
function joinEditions<Edition extends Written>(
  frozen: readonly Edition[],
  own: readonly Edition[],
): Edition[] {
  if (own.length > frozen.length) return [...frozen, ...own.slice(frozen.length)];
  const [newest, today] = [frozen.at(-1), own.at(-1)] as [Edition, Edition];
  return [...(keyOf(newest) === keyOf(today) ? frozen.slice(0, -1) : frozen), today];
}

function keyOf({ written: { goals, names, vary, wait, repair } }: Written): string {
  const definitions = Object.entries({ ...names, ...vary }).map((entry) => entry.join(': '));
  return JSON.stringify([goals, definitions.toSorted(), wait, repair]);
}

function* breakingChanges(frozen: History<Written>, today: History<Written>): Generator<string> {
  const advice = 'undo this change, or use a new id';
  const [name, { seed }] = [withoutVersion(frozen.world.name), frozen.world];
  if (name !== withoutVersion(today.world.name) || seed !== today.world.seed)
    yield `stored sessions need the frozen world "${name}" with seed ${seed}: ${advice}`;
  const [released, steps] = [[...frozen.steps.keys()], [...today.steps.keys()]];
  if (released.some((step, i) => step !== steps[i]))
    yield `stored sessions need the frozen steps first, in this order (${released.join(', ')}): ${advice}`;
  const keys = [...frozen.steps.values()].flat().map(keyOf).join();
  const changed = acceptedReleases(frozen.world).find(
    (release) =>
      withEarlierValues(keys, frozen.world, release) !==
      withEarlierValues(keys, today.world, release),
  );
  if (changed !== undefined)
    yield `"replace" would change frozen goals on ${changed}: replace only numbers that they do not use`;
}
