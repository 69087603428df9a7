/**
 * Chaos: people's actions and faults at random times on a world whose invariants are watched; then
 * everything is mended, and what must settle is given time to. One seed, one coroutine.
 */
import { isPodActive, isPodReady, isPodScheduled } from '../../api/kinds/pod/facts.ts';
import type { Pod } from '../../api/types.gen.ts';
import {
  SeededRandom,
  type Ms,
  type TraceSink,
  timeResolution,
  minute,
  roundTime,
} from '../../kernel/index.ts';
import type { WorldDefinition } from '../../world/definition.ts';
import {
  type Breach,
  type ClusterView,
  Watchdog,
  checkInvariants,
  invariants,
  nameOf,
} from '../invariants/index.ts';
import type { SessionFile } from '../../session/session-file.ts';
import type { TimedInput } from '../../world/inputs/input.ts';
import { World } from '../../world/world.ts';
import {
  type ChaosAction,
  type Lot,
  type Step,
  actions,
  controlPlanes,
  script,
} from './actions.ts';
import { faults, healing } from './faults.ts';
import { outages, tidyUp } from './outages.ts';
import { quorumFaults, quorumHealing } from './quorum.ts';
import { reachScript } from './reach.ts';
import { Scripts } from './scripts.ts';
import { workloads } from './workloads.ts';

export interface ChaosOptions {
  readonly definition: WorldDefinition;
  readonly seed: number;
  readonly epoch: number;
  /** How long things are done and broken. */
  readonly forMs: Ms;
  /** How long the cluster then has to recover. */
  readonly healMs?: Ms;
  /** Recovery ends before its time, once all scripts have ended and all has been well for so long. */
  readonly calmMs?: Ms;
  /** False: only people's actions. */
  readonly withFaults?: boolean;
  /**
   * Everything that can be done and broken, of which each seed draws a part: what seldom happens
   * together does so in some run (Groce et al., "Swarm Testing", 2012).
   */
  readonly isSwarm?: boolean;
  /** Told of every input as it is entered. */
  readonly entered?: (input: TimedInput) => void;
  /** Between two actions, at most. */
  readonly everyMs?: Ms;
  readonly sink?: TraceSink;
}

export interface ChaosReport {
  readonly breaches: readonly Breach[];
  /** What is still not as it must come to be. */
  readonly unsettled: readonly string[];
  /** The whole coroutine, to be replayed. */
  readonly session: SessionFile;
  readonly hash: string;
  readonly world: World;
}

const defaultHealMs = 12 * minute;
/** Between two looks at whether all has settled. */
const lookMs = 10_000;
/** For the questions at the end. */
const reachMs = 1 * minute;

export function runChaos(options: ChaosOptions): ChaosReport {
  const { definition, seed, epoch, forMs, sink, healMs = defaultHealMs } = options;
  const scripts = new Scripts();
  const watchdog = new Watchdog({ invariants, from: definition.openAt });
  const world = new World({
    definition,
    seed,
    epoch,
    sink: (entry) => {
      watchdog.sink(entry);
      sink?.(entry);
      scripts.follow(entry);
    },
  });
  const view = watchdog.attach(world);
  const chance = new SeededRandom(seed, 'chaos');
  const inputs: TimedInput[] = [];
  const note = (input: TimedInput): void => {
    inputs.push(input);
    options.entered?.(input);
    if (input.input.type === 'script') scripts.begin(input.input.run);
  };
  let lastRun = 0;
  const lot: Lot = { chance, view, script: () => (lastRun += 1) };
  const enter = (steps: readonly Step[]) =>
    pending.push(...steps.map((step) => timed(world, step)));
  let pending: TimedInput[] = [];
  const triesQuorum = controlPlanes(lot).length > 1 && options.withFaults !== false;
  const choice = [...choiceOf(options, chance), ...(triesQuorum ? quorumFaults : [])];
  world.runUntil(definition.openAt);
  const end = world.now + forMs;
  while (world.now < end) {
    enter(draw(chance, choice).steps(lot));
    const next = Math.min(end, world.now + roundTime(chance.between(50, options.everyMs ?? 8_000)));
    pending = play(world, pending, next, note);
  }
  pending = [];
  enter([...healing(lot), ...(options.isSwarm === true ? tidyUp(lot) : [])]);
  if (triesQuorum) enter(quorumHealing(lot));
  const healedAt = world.now + healMs;
  for (let calm = 0; world.now < healedAt && calm < (options.calmMs ?? Infinity);) {
    pending = play(world, pending, Math.min(healedAt, world.now + lookMs), note);
    const isCalm = scripts.haveEnded && view.isSound && unsettledIn(view).length === 0;
    calm = isCalm ? calm + lookMs : 0;
  }
  const unsettled = unsettledIn(view);
  pending = [];
  enter(script(lot, reachScript(view)));
  play(world, pending, world.now + reachMs, note);
  return {
    breaches: watchdog.breaches,
    unsettled: [...unsettled, ...scripts.linesOf(lastRun)],
    session: sessionOf(options, inputs, world.now),
    hash: world.hash,
    world,
  };
}

const unsettledIn = (view: ClusterView): string[] => [...checkInvariants(view), ...notReady(view)];

/** The programs of chaos are healthy: where nothing is broken, every Pod with a node gets Ready. */
function notReady(view: ClusterView): string[] {
  return [...view.of<Pod>('Pod').values()]
    .filter((pod) => isPodScheduled(pod) && isPodActive(pod) && !isPodReady(pod))
    .map((pod) => `${nameOf(pod)} is not Ready`);
}

const timed = ({ now }: World, { afterMs, input }: Step): TimedInput => ({
  at: now + roundTime(afterMs) + timeResolution,
  input,
});

/** Plays to a moment, with the inputs that are due; returns those that are due later. */
function play(
  world: World,
  pending: readonly TimedInput[],
  until: Ms,
  note: (input: TimedInput) => void,
): TimedInput[] {
  const due = pending.filter(({ at }) => at <= until).toSorted((a, b) => a.at - b.at);
  for (const each of due) {
    world.enter(each);
    note(each);
  }
  world.runUntil(until);
  return pending.filter(({ at }) => at > until);
}

/** What this run may do. Something to begin with is always there. */
function choiceOf(
  { isSwarm, withFaults }: ChaosOptions,
  chance: SeededRandom,
): readonly ChaosAction[] {
  const broken = withFaults === false ? [] : faults;
  if (isSwarm !== true) return [...actions, ...broken];
  const [first, ...rest] = [
    ...actions,
    ...workloads,
    ...(withFaults === false ? [] : [...broken, ...outages]),
  ];
  return [first as ChaosAction, ...rest.filter(() => chance.below(2) === 0)];
}

function draw(chance: SeededRandom, choice: readonly ChaosAction[]): ChaosAction {
  let at = chance.below(choice.reduce((sum, { weight }) => sum + weight, 0));
  for (const action of choice) {
    at -= action.weight;
    if (at < 0) return action;
  }
  return choice[0] as ChaosAction;
}

function sessionOf(
  { definition, seed, epoch }: ChaosOptions,
  inputs: readonly TimedInput[],
  until: Ms,
): SessionFile {
  const world = definition.name;
  return { format: 'kubarium-session', version: 1, world, seed, epoch, inputs, until };
}
