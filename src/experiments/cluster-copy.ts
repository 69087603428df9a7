/** A copy of a session's cluster: a replay of its history, to which an experiment adds ordinary inputs. */
import type { ApiObject } from '../api/object.ts';
import type { Pod } from '../api/types.gen.ts';
import { runtimeOf } from '../host/runtime/index.ts';
import { type Ms, second, type TraceEntry } from '../kernel/index.ts';
import type { Moment } from '../lib/experiments/report.ts';
import { shellLine } from '../lib/shell-word.ts';
import { terminalName } from '../lib/terminal/terminal-name.ts';
import { visitorStreamId } from '../lib/traffic/visitor-input.ts';
import type { VisitorRequest, VisitorTarget } from '../lib/traffic/visitors.ts';
import { HeadlessEngine, type HeadlessOptions } from '../session/headless-engine.ts';
import { OwnObjects } from '../session/new-cluster/own-objects.ts';
import { revisionInputs } from '../session/revision-input.ts';
import { nextInputTime, type TimelineEntry } from '../session/timeline-entry.ts';
import type { ClusterState } from '../trace/cluster-state.ts';
import { Tracks } from '../trace/lanes/tracks.ts';
import { recordOf } from '../trace/records.ts';
import { VisitorLog } from '../trace/visitor-log.ts';
import type { Input, TimedInput, World } from '../world/index.ts';
import { releaseInputs } from '../world/inputs/apply-hold.ts';
import type { Work } from '../lib/work.ts';
import { ScriptedUser } from '../session/scripted-user.ts';

/** A history that needs no more migration. */
export type History = Pick<
  HeadlessOptions,
  'definition' | 'seed' | 'epoch' | 'inputs' | 'book' | 'descriptions'
>;

export interface Visits {
  readonly target: VisitorTarget;
  readonly rate: number;
}

/** Scripts of the session have higher numbers. */
const firstLoadRun = -100;
const sliceMs: Ms = 500;
/** The time in which components that were held work off their queues, and new Pods start. */
const afterReleaseMs: Ms = 30 * second;
/** A remedy's command may wait for a Pod on a new node. */
const commandTimeoutMs: Ms = 180 * second;

export class ClusterCopy {
  readonly world: World;
  readonly cluster: ClusterState;
  /** Its number among the test's runs. */
  readonly number: number;
  /** The inputs that were added to the history. */
  readonly added: TimedInput[] = [];
  /** The last version of every Pod, also of a deleted one, by uid. */
  readonly knownPods = new Map<string, Pod>();
  readonly tracks = new Tracks();
  readonly user = new ScriptedUser({
    now: () => this.now,
    enter: (input) => this.enter(input),
    advance: () => this.playSlice(),
    pollMs: sliceMs,
  });
  onRequest: ((request: VisitorRequest) => void) | undefined;
  onPodChange: ((pod: Pod) => void) | undefined;
  private readonly engine: HeadlessEngine;
  private readonly ownObjects: OwnObjects;
  private readonly entries: TimelineEntry[];
  private readonly book: History['book'];
  private readonly visitors: VisitorLog;
  /** The images that a node could not pull, by the node's name and their own. */
  private readonly unpulled = new Map<string, string>();
  private readonly loaded = new Set<string>();
  private terminal = terminalName(1);

  private constructor(history: History, until: Ms, number: number) {
    this.number = number;
    this.book = history.book;
    this.entries = history.inputs.filter(({ at }) => at <= until);
    this.ownObjects = new OwnObjects(history.definition);
    this.engine = new HeadlessEngine({ ...history, inputs: this.entries });
    this.world = this.engine.world;
    this.cluster = this.engine.observer.cluster;
    this.visitors = new VisitorLog(this.cluster);
    this.engine.onEntry = (entry) => this.handleEntry(entry);
  }

  static *of(history: History, until: Ms, run: number): Work<ClusterCopy> {
    const copy = new ClusterCopy(history, until, run);
    for (; copy.now < until; yield) copy.engine.advance(Math.min(until, copy.now + second));
    copy.unpulled.clear();
    for (const input of releaseInputs(copy.world.machines)) {
      copy.enter(input);
      yield* copy.user.wait(afterReleaseMs);
    }
    let number = 1;
    while (!copy.user.terminal(terminalName(number)).isAtPrompt) number += 1;
    copy.terminal = terminalName(number);
    // A terminal that is not open yet shows its first prompt now, and not after the first line.
    copy.enter({ type: 'line', terminal: copy.terminal, text: '' });
    yield* copy.user.wait(sliceMs);
    return copy;
  }

  get now(): Ms {
    return this.engine.now;
  }

  get moment(): Moment {
    return { run: this.number, at: this.now };
  }

  /** The targets that have visitors now. */
  get visits(): Visits[] {
    return [...this.visitors.streams.values()].flatMap(({ to, rate }) =>
      to && rate > 0 ? { target: to, rate } : [],
    );
  }

  /** The terminal's text since the last typed line. */
  get output(): string {
    return this.user.terminal(this.terminal).output;
  }

  /** The lines that the last command has printed, without its echo and the next prompt. */
  get lines(): string[] {
    return this.output.split('\n').slice(1, -1);
  }

  /** Returns the objects of these kinds, or of all, that the user has created. */
  own<Kind extends ApiObject>(...kinds: readonly string[]): Kind[] {
    return this.ownObjects.list(this.cluster).flatMap(({ isNew, manifest: { kind, metadata } }) => {
      const isWanted = isNew && (kinds.length === 0 || kinds.includes(kind));
      return (isWanted && this.cluster.find<Kind>(kind, metadata.name, metadata.namespace)) || [];
    });
  }

  /** Adds an input, which the world gets with the next wait. */
  enter(input: Input): void {
    const at = nextInputTime(this.now);
    for (const each of [...revisionInputs({ book: this.book, inputs: this.entries }), input]) {
      this.entries.push({ at, input: each });
      this.added.push({ at, input: each });
    }
  }

  /** Types a line in the console, so that a user who opens the run sees it. */
  *type(text: string): Work {
    yield* this.user.type(text, this.terminal);
  }

  /** Types a line, and returns whether it has succeeded. */
  *run(text: string): Work<boolean> {
    const status = yield* this.user.run(text, commandTimeoutMs, this.terminal);
    yield* this.interrupt();
    return status === 0;
  }

  /** Presses Ctrl+C if a command still runs. */
  *interrupt(): Work {
    yield* this.user.interrupt(commandTimeoutMs, this.terminal);
  }

  /** Sends visitors to these targets, and to no others. */
  *setVisits(wanted: readonly Visits[]): Work {
    const ids = new Set(wanted.map(({ target }) => visitorStreamId(target)));
    for (const { target } of this.visits)
      if (!ids.has(visitorStreamId(target))) this.enter({ type: 'visitors', to: target, rate: 0 });
    for (const { target, rate } of wanted) this.enter({ type: 'visitors', to: target, rate });
    yield* this.user.wait(sliceMs);
  }

  private *playSlice(): Work {
    this.engine.advance(this.now + sliceMs);
    this.loadImages();
    yield;
  }

  /** An image that was only loaded onto the nodes is missing on a new one. That is no fault of the manifest. */
  private loadImages(): void {
    for (const [key, image] of this.unpulled) {
      if (this.loaded.has(key)) continue;
      this.loaded.add(key);
      const isElsewhere = [...this.world.machines.values()].some(
        (each) => runtimeOf(each)?.findImage(image) !== undefined,
      );
      const script = shellLine(['minikube', 'image', 'load', image]);
      if (isElsewhere) this.enter({ type: 'script', run: firstLoadRun - this.loaded.size, script });
    }
    this.unpulled.clear();
  }

  private handleEntry(entry: TraceEntry): void {
    this.ownObjects.handleEntry(entry);
    const request = this.visitors.take(entry);
    this.tracks.take(entry);
    if (request !== undefined) this.tracks.addRequest(request);
    if (request !== undefined) this.onRequest?.(request);
    this.user.handleEntry(entry);
    const record = recordOf(entry);
    if (record?.type === 'write' && record.object.kind === 'Pod') {
      const pod = record.object as Pod;
      const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
      for (const { image, state } of [...initContainerStatuses, ...containerStatuses])
        if (/^(ErrImage|ImagePull)/.test(state?.waiting?.reason ?? ''))
          this.unpulled.set(`${pod.spec.nodeName} ${image}`, image);
      this.knownPods.set(pod.metadata.uid, pod);
      this.onPodChange?.(pod);
    }
  }
}
