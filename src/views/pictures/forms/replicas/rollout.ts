/** Reads the stages of a rollout: how many Pods each ReplicaSet had after each of its steps. */
import type { Ms } from '../../../../kernel/index.ts';
import { type Facts, templateChangeOf } from './facts.ts';
import { isServing, type Tally } from './tally.ts';

export interface Rollout {
  /** When the first old Pod was deleted. */
  readonly at: Ms;
  readonly tallies: readonly Tally[];
  /** Each has a count for each tally. */
  readonly stages: readonly (readonly number[])[];
  readonly fewestReady: number;
}

/** Returns undefined until an old ReplicaSet has lost a Pod, and the current one has got one. */
export function rolloutOf({ deployment, current, tallies: all }: Facts): Rollout | undefined {
  const start = (deployment && templateChangeOf(deployment)?.at) ?? 0;
  const tallies = all.filter(
    ({ found, changes }) => found > 0 || changes.some(({ at }) => at >= start),
  );
  const changes = tallies
    .flatMap((tally) =>
      tally.changes.filter(({ at }) => at >= start).map((change) => ({ ...change, tally })),
    )
    .sort((a, b) => a.at - b.at);
  const removal = changes.find(({ tally, cause }) => tally !== current && cause === 'removed');
  if (!removal || !changes.some(({ tally, step }) => tally === current && step > 0))
    return undefined;

  let counts = tallies.map(({ found }) => found);
  const stages = [counts];
  for (const [index, { tally, step }] of [...changes.entries()].reverse()) {
    counts = counts.map((count, place) => (tallies[place] === tally ? count - step : count));
    const previous = changes[index - 1];
    if (previous?.tally !== tally || previous.step !== step) stages.unshift(counts);
  }
  return { at: removal.at, tallies, stages, fewestReady: fewestReadySince(start, tallies) };
}

function fewestReadySince(start: Ms, tallies: readonly Tally[]): number {
  const pods = tallies.flatMap((tally) => tally.pods);
  let ready = pods.filter(({ first }) => isServing(first)).length;
  let fewest = ready;
  for (const { at, before, after } of pods
    .flatMap(({ writes }) => writes)
    .sort((a, b) => a.at - b.at)) {
    ready += Number(isServing(after)) - Number(isServing(before));
    fewest = at < start ? ready : Math.min(fewest, ready);
  }
  return fewest;
}
