/** Plays all that proves a lesson: each solution in a world of its own, the ways in as few as it takes. */
import { compileLesson } from '../compiled.ts';
import type { Lesson } from '../lesson.ts';
import type { LessonSource } from '../read/index.ts';
import { digest, type PlayCache } from './play-cache.ts';
import { Learner } from './learner.ts';
import { clicksAfter, isWhole, lookAtSetup, type Pace, playSolution } from './play-solution.ts';
import { playWays } from './play-ways.ts';
import { putBack, remember } from './put-back.ts';
import { type Seen, wind } from './tape.ts';
import { firstSolution, keyOfWay, textOfAction, type Way } from './ways.ts';

/** What was seen, by what one looked at. */
export type Sights = ReadonlyMap<string, Seen>;

export interface Plays {
  /** By the names of the solutions; those in further clusters with `ofSeed` behind it. */
  readonly solutions: ReadonlyMap<string, Sights>;
  readonly ways: Sights;
  /** Of solutions that were played twice in one cluster: the hashes of both histories. */
  readonly twins: ReadonlyMap<string, readonly [string, string]>;
}

/** Between a solution's name and the number of a further cluster in which it was played. */
export const ofSeed = ', seed + ';

/** All of a lesson that decides what happens when it is played. */
const playedOf = (lesson: Lesson): unknown => [
  ...[lesson.world, lesson.setup, lesson.names, compileLesson(lesson).watch],
  lesson.steps.map(({ id, setup, predict, faults }) => [id, setup, predict?.afterMs, faults]),
];

/** @param seeds in how many clusters solutions are played twice, one after the other. */
export function rehearse(
  source: LessonSource,
  ways: readonly Way[],
  seeds: number,
  cache: PlayCache,
): Plays {
  return new Rehearsal(source, cache).run(ways, seeds);
}

/** What was seen of a solution; if it was played twice, the hashes of both histories. */
interface Solved {
  readonly sights: Sights;
  readonly hashes: readonly [string, string] | undefined;
}

class Rehearsal {
  private readonly source: LessonSource;
  private readonly cache: PlayCache;
  private readonly judged: string;
  /** Somebody who has taken the first solution and can begin again. */
  private learner: Learner | undefined;

  constructor(source: LessonSource, cache: PlayCache) {
    const rejects = Object.values(source.proofs.rejects);
    this.source = source;
    this.cache = cache;
    this.judged = digest(
      source.lesson,
      rejects.map(({ step, fails, hint }) => [step, fails, hint]),
    );
  }

  run(ways: readonly Way[], seeds: number): Plays {
    const solutions = new Map<string, Sights>();
    const twins = new Map<string, readonly [string, string]>();
    const names = Object.keys(this.source.proofs.solutions);
    for (let number = 0; number < Math.max(seeds, names.length); number++) {
      const name = names[number % names.length] as string;
      const isFurther = number >= names.length;
      const played = isFurther ? `${name}${ofSeed}${number}` : name;
      const { sights, hashes } = this.solution(number, name, number < seeds);
      solutions.set(played, sights);
      if (sights.has(lookAtSetup)) return { solutions, ways: new Map(), twins };
      if (hashes !== undefined) twins.set(played, hashes);
    }
    return { solutions, ways: this.ways(ways), twins };
  }

  /** Of the history that a solution makes when it is played once more. */
  private hashOf(name: string, pace: Pace): string {
    const learner = new Learner(this.source.lesson, pace.number);
    if (learner.setUp()) playSolution(this.source, name, learner, pace);
    return learner.world.hash;
  }

  private solution(number: number, name: string, isTwice: boolean): Solved {
    const { source, cache, judged } = this;
    const { lesson, proofs } = source;
    const pace = { number, isCurious: number === 0 };
    const steps = lesson.steps.map(({ id }) => [
      proofs.solutions[name]?.[id]?.map(textOfAction),
      proofs.waits[id],
      pace.isCurious ? clicksAfter(source, id).map(({ words }) => words) : [],
    ]);
    const key = digest('solution', playedOf(lesson), steps, number, isTwice);
    const [kept] = cache.find(key);
    if (kept !== undefined) {
      const sights = wind(kept.tape, lesson);
      if (kept.judged === judged || isWhole(source, sights)) return { sights, hashes: kept.twins };
    }
    const learner = new Learner(lesson, number);
    if (learner.setUp()) {
      const before = remember(learner);
      playSolution(source, name, learner, pace);
      const hashes = isTwice ? ([learner.world.hash, this.hashOf(name, pace)] as const) : undefined;
      cache.keep(key, [{ judged, tape: learner.tape, ...(hashes && { twins: hashes }) }]);
      const sights = wind(learner.tape, lesson);
      if (number === 0 && putBack(learner, before)) {
        this.learner = learner;
        learner.restart();
      }
      return { sights, hashes };
    }
    learner.look(lookAtSetup);
    return { sights: wind(learner.tape, lesson), hashes: undefined };
  }

  private ways(ways: readonly Way[]): Sights {
    const { source, cache, judged } = this;
    const first = Object.values(firstSolution(source)).map((actions) => actions.map(textOfAction));
    const key = digest('ways', playedOf(source.lesson), first, source.proofs.waits);
    const kept = cache.find(key);
    const wound = kept.map(({ tape, judged: before }) => ({
      sights: wind(tape, source.lesson),
      isFinal: before === judged,
    }));
    const known = merged(wound.map(({ sights }) => sights));
    const final = merged(wound.flatMap(({ sights, isFinal }) => (isFinal ? [sights] : [])));
    const open = new Map<string, Way>();
    for (const way of ways) {
      const look = keyOfWay(way);
      const seen = known.get(look);
      if (seen === undefined || (!way.isExpected(seen) && !final.has(look))) {
        const same = open.get(look);
        open.set(look, same === undefined ? way : bothOf(way, same));
      }
    }
    if (open.size === 0) return new Map([...known, ...final]);
    const tapes = playWays(source, [...open.values()], this.learner);
    const played = tapes.map((tape) => ({ judged, tape }));
    cache.keep(key, [...kept, ...played]);
    const seen = merged(tapes.map((tape) => wind(tape, source.lesson)));
    return new Map([...known, ...final, ...seen]);
  }
}

/** A mutant can be what people do wrongly, too: then it has to be as both say. */
const bothOf = (way: Way, other: Way): Way => ({
  ...way,
  isExpected: (seen) => way.isExpected(seen) && other.isExpected(seen),
});

/** Of what was tried twice, what was seen in the new world counts. */
function merged(all: readonly Sights[]): Sights {
  const found = new Map<string, Seen>();
  for (const [look, seen] of all.flatMap((sights) => [...sights])) {
    if (seen.isFresh || found.get(look)?.isFresh !== true) found.set(look, seen);
  }
  return found;
}
