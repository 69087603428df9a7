/**
 * Runs random actions and faults on a world while checking its invariants, then repairs everything
 * and waits for the cluster to settle. The seed determines the whole run.
 */
import { isPodActive, isPodReady, isPodScheduled } from '../../api/kinds/pod/queries.ts';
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
  type Violation,
  type InvariantView,
  WorldWatchdog,
  checkInvariants,
  type WatchedCluster,
  nameOf,
} from '../invariants/index.ts';
import { type SessionFile, sessionHeader } from '../../session/session-file.ts';
import type { TimedInput } from '../../world/inputs/input.ts';
import { World } from '../../world/world.ts';
import {
  type ChaosAction,
  type ChaosContext,
  type ChaosStep,
  userActions,
  controlPlanes,
  scriptSteps,
} from './actions.ts';
import { cloudActions, cloudRepairSteps, cloudSetUpMs, cloudSetUpSteps } from './cloud.ts';
import { faultActions, repairSteps } from './faults.ts';
import { federationActions, federationRepairSteps } from './federation.ts';
import { holdAction, releaseStep } from './holds.ts';
import { hollowActions, hollowRepairSteps } from './hollow-nodes.ts';
import { outageActions, cleanUpOutages } from './outages.ts';
import { quorumFaults, quorumRepairSteps } from './quorum.ts';
import { reachScript } from './reach.ts';
import { ScriptTracker } from './script-tracker.ts';
import { workloadActions } from './workloads.ts';

export interface ChaosOptions {
  readonly definition: WorldDefinition;
  readonly seed: number;
  readonly epoch: number;
  /** How long actions and faults are injected. */
  readonly forMs: Ms;
  /** How long the cluster then has to recover. */
  readonly healMs?: Ms;
  /**
   * Ends recovery early, once all scripts have ended and the cluster has been healthy for this
   * long.
   */
  readonly calmMs?: Ms;
  /** If false, there are only user actions. */
  readonly withFaults?: boolean;
  /** If true, components are also held, stepped and released. */
  readonly withHolds?: boolean;
  /**
   * Draws a random subset of all actions and faults for each seed, so that rare combinations occur
   * in some run (Groce et al., "Swarm Testing", 2012).
   */
  readonly isSwarm?: boolean;
  /** Called with every input as it is entered. */
  readonly entered?: (input: TimedInput) => void;
  /** The maximum time between two actions. */
  readonly everyMs?: Ms;
  readonly sink?: TraceSink;
}

export interface ChaosReport {
  readonly violations: readonly Violation[];
  /** The liveness problems that remain at the end. */
  readonly unsettled: readonly string[];
  /** The whole run, for replay. */
  readonly session: SessionFile;
  readonly hash: string;
  readonly world: World;
}

const defaultHealMs = 12 * minute;
/** The interval between checks of whether the cluster has settled. */
const checkIntervalMs = 10_000;
/** The time for the final reachability check. */
const reachMs = 1 * minute;

export function runChaos(options: ChaosOptions): ChaosReport {
  const { definition, seed, epoch, forMs, sink, healMs = defaultHealMs } = options;
  const scripts = new ScriptTracker();
  const watchdog = new WorldWatchdog(definition);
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
  const watched = watchdog.attach(world);
  const random = new SeededRandom(seed, 'chaos');
  const inputs: TimedInput[] = [];
  const note = (input: TimedInput): void => {
    inputs.push(input);
    options.entered?.(input);
    if (input.input.type === 'script') scripts.begin(input.input.run);
  };
  let lastRun = 0;
  const contextOf = ({ name, view }: WatchedCluster): ChaosContext => ({
    random,
    view,
    cluster: name,
    script: () => (lastRun += 1),
  });
  const contexts = watched.filter(({ isFederation }) => !isFederation).map(contextOf);
  const federation = watched.filter(({ isFederation }) => isFederation).map(contextOf);
  const enter = (steps: readonly ChaosStep[]) =>
    pending.push(...steps.map((step) => timed(world, step)));
  let pending: TimedInput[] = [];
  const triesQuorum =
    contexts.some((one) => controlPlanes(one).length > 1) && options.withFaults !== false;
  const choice = [...enabledActions(options, random), ...(triesQuorum ? quorumFaults : [])];
  if (options.withHolds) choice.push(holdAction);
  const { fleet } = definition;
  if (fleet) choice.push(...hollowActions(fleet, options.withFaults !== false));
  if (definition.isCloud) choice.push(...cloudActions(options.withFaults !== false));
  const targets = [
    ...contexts.map((context) => ({ context, actions: choice })),
    ...federation.map((context) => ({
      context,
      actions: federationActions(options.withFaults !== false),
    })),
  ].filter(({ actions }) => actions.length > 0);
  world.runUntil(definition.openAt);
  // Without a worker, the control plane's taint would keep every Pod Pending.
  for (const one of contexts) {
    const machines = [...one.view.machines.values()];
    if (!definition.isDesktop && machines.every(({ description }) => description.role !== 'worker'))
      enter(scriptSteps(one, 'kubectl taint nodes --all node-role.kubernetes.io/control-plane-'));
  }
  if (definition.isCloud) {
    enter(contexts.flatMap(cloudSetUpSteps));
    pending = play(world, pending, world.now + cloudSetUpMs, note);
  }
  // Moving a disk takes half a minute. With more frequent actions, its writer would hardly ever run.
  const everyMs = options.everyMs ?? (definition.isCloud ? 24_000 : 8_000);
  const end = world.now + forMs;
  while (world.now < end) {
    // With one cluster, no random number is drawn for it.
    const target = targets.length > 1 ? random.pick(targets) : targets[0];
    if (target) enter(draw(random, target.actions).steps(target.context));
    const next = Math.min(end, world.now + roundTime(random.between(50, everyMs)));
    pending = play(world, pending, next, note);
  }
  pending = [];
  for (const one of contexts)
    enter([...repairSteps(one), ...(options.isSwarm === true ? cleanUpOutages(one) : [])]);
  if (options.withHolds) enter([releaseStep]);
  enter(federation.flatMap(federationRepairSteps));
  if (fleet) enter(hollowRepairSteps(fleet));
  if (definition.isCloud) enter(contexts.flatMap(cloudRepairSteps));
  if (triesQuorum) enter(contexts.flatMap(quorumRepairSteps));
  const healedAt = world.now + healMs;
  for (let calm = 0; world.now < healedAt && calm < (options.calmMs ?? Infinity);) {
    pending = play(world, pending, Math.min(healedAt, world.now + checkIntervalMs), note);
    const isCalm =
      scripts.haveEnded &&
      watched.every((one) => one.view.isHealthy && unsettledIn(one).length === 0);
    calm = isCalm ? calm + checkIntervalMs : 0;
  }
  const unsettled = watched.flatMap(unsettledIn);
  pending = [];
  const reach = contexts.map(({ view }) => reachScript(view)).join('\n');
  enter(scriptSteps(contexts[0] as ChaosContext, reach));
  play(world, pending, world.now + reachMs, note);
  return {
    violations: watchdog.violations,
    unsettled: [...unsettled, ...scripts.linesOf(lastRun)],
    session: sessionOf(options, inputs, world.now),
    hash: world.hash,
    world,
  };
}

const unsettledIn = ({ name, view, invariants, isFederation }: WatchedCluster): string[] =>
  [...checkInvariants(view, invariants), ...(isFederation ? [] : notReady(view))].map((what) =>
    name === undefined ? what : `${what} (${name})`,
  );

/**
 * Returns the scheduled Pods that are not Ready. All chaos workloads are healthy, so none should
 * be.
 */
function notReady(view: InvariantView): string[] {
  return [...view.of<Pod>('Pod').values()]
    .filter((pod) => isPodScheduled(pod) && isPodActive(pod) && !isPodReady(pod))
    .map((pod) => `${nameOf(pod)} is not Ready`);
}

const timed = ({ now }: World, { afterMs, input }: ChaosStep): TimedInput => ({
  at: now + roundTime(afterMs) + timeResolution,
  input,
});

/** Runs until a time, entering the inputs that are due. Returns the remaining inputs. */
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

/**
 * Returns the actions that this run may use. The first, which creates workloads, is always
 * included.
 */
function enabledActions(
  { isSwarm, withFaults }: ChaosOptions,
  random: SeededRandom,
): readonly ChaosAction[] {
  const broken = withFaults === false ? [] : faultActions;
  if (isSwarm !== true) return [...userActions, ...broken];
  const [first, ...rest] = [
    ...userActions,
    ...workloadActions,
    ...(withFaults === false ? [] : [...broken, ...outageActions]),
  ];
  return [first as ChaosAction, ...rest.filter(() => random.below(2) === 0)];
}

function draw(random: SeededRandom, choice: readonly ChaosAction[]): ChaosAction {
  let at = random.below(choice.reduce((sum, { weight }) => sum + weight, 0));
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
  return { ...sessionHeader(world), seed, epoch, inputs, until };
}
