/** Somebody who takes a lesson on a cluster: what is done, how far it leads, and all of it on a tape. */
import type { ApiObject } from '../../api/object.ts';
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { Lesson, LessonMove, LessonView } from '../lesson.ts';
import type { ToldObject, SessionFile } from '../../session/session-file.ts';
import { type PlacedAction, namesIn, withNames, actionText } from '../read/index.ts';
import { ClusterState } from '../../trace/cluster-state.ts';
import { type Input, mainTerminal, type World } from '../../world/index.ts';
import { openingOf } from '../../session/session-clock.ts';
import { Player, stillRunning } from '../../session/player.ts';
import { setupInputs, stepSetupInputs, stepSetupLimit } from '../setup-inputs.ts';
import { usualEpoch } from '../../world/definition.ts';
import { busyUntil, isHeartbeat, quietMs } from './quiet.ts';
import { isForLessons, newTape, type Seen, type Tape } from './tape.ts';
import { Witness } from './witness.ts';

/** Simulated ms between two looks at whether something has come true. */
const strideMs = 100;
const restStrideMs = 500;
/** Longer than any setup takes that comes to its end. */
const longestSetupMs = 15 * 60_000;
/** How long people look at what goes on and on. */
const watchesMs = 60_000;

/** Simulated ms for the laptop's browser to load a page. */
const pageLoadMs = 1_000;

/** Records of something that a lesson can be about, beside writes. */
const changes: ReadonlySet<string> = new Set(['power', 'cable', 'daemon', 'container', 'sandbox']);
/** Files of a machine's own that people change, and that nobody puts back. */
const system = /^\/(etc\/(?!cni\b|resolv\.conf)|usr\/|root\/[^.]|var\/lib\/kubelet\/[^/]+$)/;

/** Names the look at the end of a step's setup. */
export const lookAtStepSetup = (step: string): string => `${step} set up`;

export class Learner {
  /** What was printed last, by a command or the setup. */
  printed = '';
  /** What happened since the last cut. */
  tape: Tape;
  /** Nothing was tried in this world that is not here any more. */
  isFresh = true;
  /** Files were changed that belong to no learner: nobody puts them back. */
  isSystemTouched = false;
  /** What runs for good, as `worker-1 kubelet`. */
  readonly daemons = new Set<string>();
  private readonly lesson: Lesson;
  private readonly player: Player;
  private readonly cluster = new ClusterState();
  private readonly witness: Witness;
  private terminal = mainTerminal;
  private terminals = 0;
  /** The step whose setup ran last: wrong ways are put back to the state after it. */
  private prepared: string | undefined;
  private changedAt: Ms = 0;
  private stuck: { readonly action: number; readonly cause: string } | undefined;

  /** @param chance another number, another cluster of this kind; 0 is the lesson's own. */
  constructor(lesson: Lesson, chance = 0) {
    this.lesson = lesson;
    let take = (entry: TraceEntry): void => {
      this.mark(entry);
      this.cluster.follow(entry);
    };
    this.player = new Player({
      world: lesson.world.name,
      seed: lesson.world.seed + chance,
      epoch: usualEpoch,
      sink: (entry) => take(entry),
    });
    this.tape = newTape(this.cluster);
    this.witness = new Witness(lesson, this.cluster);
    take = (entry) => this.take(entry);
    this.world.watch(this.witness.watch);
    for (const { files } of this.world.machines.values()) {
      files.watch((path) => (this.isSystemTouched ||= system.test(path)));
    }
  }

  get world(): World {
    return this.player.world;
  }

  get now(): Ms {
    return this.world.now;
  }

  get state(): ClusterState {
    return this.cluster;
  }

  get view(): LessonView {
    return this.witness.view;
  }

  get isSolved(): boolean {
    return this.witness.isSolved;
  }

  get isOpen(): boolean {
    return this.view.prediction?.isOpen !== false;
  }

  get isAnswered(): boolean {
    return this.view.prediction?.outcome !== undefined;
  }

  /** All that was done, as the page opens it. */
  get session(): SessionFile {
    const { id, world } = this.lesson;
    return {
      ...{ format: 'kubarium-session', version: 1, world: world.name, ...openingOf(world.name) },
      ...{ seed: this.world.plan.seed, epoch: usualEpoch, until: this.now },
      inputs: this.player.inputs.toSorted((a, b) => a.at - b.at),
      lesson: { id, moves: this.tape.items.filter((item) => 'move' in item) },
    };
  }

  /** @returns whether the lesson's beginning was reached. */
  setUp(): boolean {
    for (const input of setupInputs(this.lesson, this.now)) this.player.plan(input);
    return this.until(() => this.witness.isReady, longestSetupMs);
  }

  /** Runs the step's setup, unless that has been done. */
  prepare(step: string): void {
    const setup = this.lesson.steps.find(({ id }) => id === step)?.setup;
    if (setup === undefined || this.prepared === step) return;
    this.prepared = step;
    this.printed = '';
    for (const input of stepSetupInputs(setup, this.now)) this.player.plan(input);
    this.move({ do: 'setup', step });
    const isPrepared = this.until(() => this.witness.isPrepared, stepSetupLimit);
    this.look(
      lookAtStepSetup(step),
      isPrepared ? undefined : 'this does not become true in 10 minutes',
    );
  }

  begin(step: string): void {
    this.stuck = undefined;
    this.prepare(step);
    this.printed = '';
    this.move({ do: 'begin', step });
  }

  /** Keeps what there is to see under a name, and why it does not go on from here. */
  look(name: string, cause = this.stuck?.cause): Seen {
    const { now: at, printed, stuck, isFresh } = this;
    const told = {
      ...{ printed: lastLine(printed), isFresh },
      ...(cause === undefined ? {} : { cause }),
      ...(stuck === undefined ? {} : { action: stuck.action }),
    };
    this.tape.items.push({ at, look: name, ...told });
    return { ...this.witness.look(at), ...told };
  }

  /** Does one thing after the other; gives whether all that they name was there, and came to its end. */
  act(actions: readonly PlacedAction[]): boolean {
    for (const [number, action] of actions.entries()) {
      const missing = this.missingIn(actionText(action));
      if (missing !== undefined) {
        this.stuck = { action: number, cause: `nothing is called {${missing}} at this moment` };
        return false;
      }
      this.do(action);
      if (this.printed.endsWith(stillRunning)) {
        const cause = 'this does not come to its end: write `# ^C after 10s` behind it';
        this.stuck = { action: number, cause };
        return false;
      }
    }
    return true;
  }

  /** A name in some words that nothing has now. */
  missingIn(words: string): string | undefined {
    return namesIn(words).find((name) => this.view.names[name] === undefined);
  }

  do(action: PlacedAction): void {
    const { player, terminal } = this;
    const { names } = this.view;
    if ('command' in action)
      this.printed = player.command(terminal, withNames(action.command, names));
    else if ('fault' in action) player.fault(withNames(action.fault, names));
    else if ('write' in action) player.write(action.write, withNames(action.text, names));
    else if ('tell' in action) this.tell(action.tell, action.answer);
    else if ('quiz' in action) this.move({ do: 'quiz', quiz: action.quiz, answer: action.choice });
    else if ('visit' in action) this.visit(withNames(action.visit, names));
    else this.wait(action.waitMs);
    this.reach();
  }

  private visit(url: string): void {
    this.player.plan({ at: this.now, input: { type: 'visit', url } });
    this.wait(pageLoadMs);
  }

  private tell(goal: string, answer: string | ToldObject): void {
    const { names } = this.view;
    const told =
      typeof answer === 'string'
        ? withNames(answer, names)
        : { ...answer, name: withNames(answer.name, names) };
    this.move({ do: 'tell', goal, answer: told });
  }

  /** Clicks a command in the words; one that does not end is watched for a while. */
  click(command: string): void {
    const { player, terminal } = this;
    const typed = withNames(command, this.view.names);
    this.printed = player.command(terminal, typed, watchesMs);
    if (this.printed.endsWith(stillRunning)) player.answer(terminal, '^C');
    this.reach();
  }

  wait(ms: Ms): void {
    this.until(() => false, ms);
  }

  /** @returns whether something came true within a time. */
  until(isSo: () => boolean, ms: Ms): boolean {
    const end = this.now + ms;
    while (!isSo()) {
      if (this.now >= end) return false;
      this.player.advance(Math.min(strideMs, end - this.now));
      this.reach();
    }
    return true;
  }

  /** Plays until nothing changes by itself any more. */
  rest(mostMs: Ms, leastMs: Ms = quietMs): void {
    const from = this.now;
    while (this.now < from + mostMs) {
      const since = Math.max(this.changedAt, from);
      if (this.now >= since + leastMs && this.now >= busyUntil(this.cluster, usualEpoch)) break;
      this.player.advance(Math.min(restStrideMs, from + mostMs - this.now));
      this.reach();
    }
  }

  /** Something from outside that is no action of the lesson. */
  enter(input: Input, ms: Ms): void {
    this.player.plan({ at: this.now, input });
    this.player.advance(ms);
  }

  /** A new login shell: folder, variables and aliases of the last one are not in it. */
  takeTerminal(): void {
    this.terminals += 1;
    this.terminal = `console-${this.terminals}`;
    this.enter({ type: 'resize', terminal: this.terminal, columns: 120 }, 50);
  }

  /** Somebody else takes the lesson here: a tape of its own begins. */
  restart(): void {
    this.tape = newTape(this.cluster);
    this.witness.restart();
    this.prepared = undefined;
    this.world.watch(this.witness.watch);
  }

  private move(move: LessonMove): void {
    this.tape.items.push({ at: this.now, move });
    this.witness.move(this.now, move);
  }

  private take(entry: TraceEntry): void {
    const { record } = entry;
    if (record.type === 'output') this.printed += String(record['text']);
    this.mark(entry);
    if (!isForLessons(entry)) return;
    this.tape.items.push(entry);
    this.witness.take(entry);
  }

  private mark({ at, record }: TraceEntry): void {
    const { type } = record;
    if (type === 'daemon' && !record['container']) {
      const daemon = `${String(record['machine'])} ${String(record['name'])}`;
      if (record['isRunning'] === true) this.daemons.add(daemon);
      else this.daemons.delete(daemon);
    }
    // Nor is what a kernel was told put back, what kubeadm has done, or whom etcd has elected.
    const isEtcd = type === 'daemon' && record['name'] === 'etcd';
    if (type === 'inventory' || type === 'kubeadm' || isEtcd) this.isSystemTouched = true;
    if (changes.has(type) || (type === 'write' && !isHeartbeat(record['object'] as ApiObject))) {
      this.changedAt = at;
    }
  }

  /** Time has passed, perhaps without an entry; trouble that is due comes now. */
  private reach(): void {
    this.witness.reach(this.now);
    for (const { move, fault } of this.witness.faults) {
      this.move(move);
      this.player.fault(fault);
    }
  }
}

const lastLine = (printed: string): string => printed.trim().split('\n').at(-1) ?? '';
