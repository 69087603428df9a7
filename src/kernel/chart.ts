/**
 * Compiles XState machines into transition tables, which step several hundred times faster than an
 * XState actor. The XState machine remains the only definition of the behaviour. An unsupported
 * feature is rejected at compile time, never ignored; `chart.test.ts` runs both on the same events
 * and compares every step.
 *
 * Supported: atomic and compound states, `on`, `after`, `always`, guards (named, inline, with
 * params), entry and exit actions, delayed `raise`, `assign`, `emit`, named actions, top-level
 * final states. Rejected: parallel and history states, invoke, spawn, undelayed raise, wildcards,
 * built-in guards.
 */
import type { AnyStateMachine, ContextFrom, EmittedFrom, EventFromLogic, InputFrom } from 'xstate';
import { assert } from './assert.ts';

interface ActionArgs {
  readonly context: unknown;
  readonly event: ChartEvent;
}
type Evaluate<R> = (args: ActionArgs, params?: unknown) => R;

/** A statechart event. Specific events add their payload to the type. */
export interface ChartEvent {
  readonly type: string;
  /** Facts that are shown with the transition, such as a node's name or an error message. */
  readonly detail?: string | undefined;
}

/** One compiled action. */
type Step = (live: ChartState<unknown>, event: ChartEvent, port: ChartPort<never>) => void;

interface Transition {
  readonly guard: ((args: ActionArgs) => boolean) | undefined;
  readonly steps: readonly Step[];
  /** Undefined for a targetless transition, which only runs its actions. */
  readonly target: State | undefined;
}

interface State {
  /** Dotted path: `running.ready`. */
  readonly path: string;
  /** Its index in the chart's `paths`. */
  readonly index: number;
  readonly isFinal: boolean;
  readonly transitions: Map<string, Transition[]>;
  readonly always: Transition[];
}

/** The timers and effect handler that a running chart needs from its host. */
export interface ChartPort<Effect> {
  /** Sends `event` back to the chart `ms` from now, unless `disarm(id)` comes first. */
  arm(id: string, ms: number, event: ChartEvent): void;
  disarm(id: string): void;
  effect(effect: Effect): void;
  /**
   * Called for each transition that has a target. `from` is empty for the initial one.
   * @param index the index of `to` in the chart's `paths`.
   */
  moved?(from: string, to: string, event: ChartEvent, index: number): void;
}

/** The complete state of a running chart. A copy of it can continue independently. */
export interface ChartState<Context> {
  value: string;
  context: Context;
}

/** A compiled statechart, shared by all its running instances. */
export class Chart<M extends AnyStateMachine> {
  readonly machine: M;
  readonly id: string;
  /** The paths of all atomic states. */
  readonly paths: readonly string[];
  private readonly initialContext: unknown;
  private readonly states = new Map<string, State>();
  private readonly first: Transition;
  /** The state that was used last. One step needs the same state several times. */
  private recent: State;

  constructor(machine: M) {
    this.machine = machine;
    const compiler = new Compiler(machine, this.states);
    this.id = machine.id;
    this.paths = [...this.states.keys()];
    this.initialContext = (machine.config as { context?: unknown }).context;
    this.first = compiler.initial();
    this.recent = this.first.target as State;
  }

  /** Enters the initial state. */
  start(input: InputFrom<M>, port: ChartPort<EmittedFrom<M>>): ChartState<ContextFrom<M>> {
    const context = this.initialContext;
    const initial = typeof context === 'function' ? context({ input }) : (context ?? {});
    const live = { value: '', context: initial as ContextFrom<M> };
    const event = { type: 'xstate.init' };
    this.take(this.first, live, event, port);
    this.settle(live, event, port);
    return live;
  }

  /** Processes one event. Returns false if the current state ignores it. */
  send(
    live: ChartState<ContextFrom<M>>,
    event: EventFromLogic<M> | ChartEvent,
    port: ChartPort<EmittedFrom<M>>,
  ): boolean {
    const { type } = event as ChartEvent;
    const transition = this.choose(
      this.stateOf(live).transitions.get(type),
      live,
      event as ChartEvent,
    );
    if (transition !== undefined) this.take(transition, live, event as ChartEvent, port);
    // An `always` guard may read the event, even if no transition handles that event.
    return this.settle(live, event as ChartEvent, port) || transition !== undefined;
  }

  /** Whether the chart is in a final state. */
  isDone(live: ChartState<ContextFrom<M>>): boolean {
    return this.stateOf(live).isFinal;
  }

  private stateOf(live: ChartState<unknown>): State {
    if (live.value !== this.recent.path) this.recent = this.states.get(live.value) as State;
    return this.recent;
  }

  /** Takes `always` transitions until none is enabled. Returns whether it took any. */
  private settle(live: ChartState<unknown>, event: ChartEvent, port: ChartPort<never>): boolean {
    for (let turns = 0; ; turns++) {
      const { always } = this.stateOf(live);
      const transition = always.length === 0 ? undefined : this.choose(always, live, event);
      if (transition === undefined) return turns > 0;
      assert(turns < 99, "'always' transitions must not loop:", this.id, live.value);
      this.take(transition, live, event, port);
    }
  }

  private choose(
    transitions: readonly Transition[] | undefined,
    live: ChartState<unknown>,
    event: ChartEvent,
  ): Transition | undefined {
    if (transitions === undefined) return undefined;
    for (const transition of transitions) {
      if (transition.guard === undefined || transition.guard({ context: live.context, event }))
        return transition;
    }
    return undefined;
  }

  private take(
    transition: Transition,
    live: ChartState<unknown>,
    event: ChartEvent,
    port: ChartPort<never>,
  ): void {
    if (transition.target !== undefined) {
      port.moved?.(live.value, transition.target.path, event, transition.target.index);
      live.value = transition.target.path;
      this.recent = transition.target;
    }
    for (const step of transition.steps) step(live, event, port);
  }
}

/** Compiles `assign`. A context is never changed, and it is copied only if a value differs. */
function assignStep(by: Evaluate<object> | Record<string, unknown>, params: unknown): Step {
  if (typeof by === 'function') {
    return (live, event) => {
      const { context } = live;
      live.context = Object.assign({}, context, by({ context, event }, params));
    };
  }
  const assignments = Object.entries(by);
  return (live, event) => {
    const context = live.context as Record<string, unknown>;
    let next = context;
    for (const [key, each] of assignments) {
      const value: unknown = typeof each === 'function' ? each({ context, event }, params) : each;
      if (value === context[key] && value !== undefined) continue;
      if (next === context) next = Object.assign({}, context);
      next[key] = value;
    }
    live.context = next;
  };
}

/** The part of XState's StateNode that the compiler reads. */
interface Node {
  readonly id: string;
  readonly path: readonly string[];
  readonly type: string;
  readonly parent?: Node;
  readonly states: Readonly<Record<string, Node>>;
  readonly entry: readonly unknown[];
  readonly exit: readonly unknown[];
  readonly initial?: { readonly target: readonly Node[]; readonly actions: readonly unknown[] };
  readonly transitions: ReadonlyMap<string, readonly Definition[]>;
  readonly always?: readonly Definition[];
  readonly invoke: readonly unknown[];
}
interface Definition {
  readonly target: readonly Node[] | undefined;
  readonly source: Node;
  readonly guard?: unknown;
  readonly actions: readonly unknown[];
  readonly reenter: boolean;
}

class Compiler {
  private readonly machine: AnyStateMachine;
  private readonly states: Map<string, State>;

  constructor(machine: AnyStateMachine, states: Map<string, State>) {
    this.machine = machine;
    this.states = states;
    this.declare(machine.root as unknown as Node);
    this.connect(machine.root as unknown as Node);
  }

  initial(): Transition {
    const root = this.machine.root as unknown as Node;
    const [leaf, entered] = this.descend(root);
    const steps = [...this.steps(root.entry), ...entered.flatMap((n) => this.steps(n.entry))];
    return { guard: undefined, steps, target: this.state(leaf) };
  }

  private reject(node: Node, what: string): never {
    assert(false, `${this.machine.id}: ${node.id}: ${what} is not supported by the chart compiler`);
  }

  private declare(node: Node): void {
    if (node.type === 'parallel' || node.type === 'history') this.reject(node, node.type);
    if (node.invoke.length > 0) this.reject(node, 'invoke');
    // XState runs the root's exit actions when the machine is done. This compiler does not.
    if (node.parent === undefined && node.exit.length > 0) this.reject(node, "the root's exit");
    if (node.type === 'final' && (node.path.length > 1 || node.exit.length > 0)) {
      this.reject(node, 'a nested final state, or one with exit actions');
    }
    const children = Object.values(node.states);
    if (children.length === 0) {
      const path = node.path.join('.');
      this.states.set(path, {
        path,
        index: this.states.size,
        isFinal: node.type === 'final',
        transitions: new Map(),
        always: [],
      });
    }
    children.forEach((child) => this.declare(child));
  }

  private connect(node: Node): void {
    const children = Object.values(node.states);
    children.forEach((child) => this.connect(child));
    if (children.length > 0) return;
    const state = this.state(node);
    if (state.isFinal) return;
    for (let at: Node | undefined = node; at !== undefined; at = at.parent) {
      for (const [event, definitions] of at.transitions) {
        if (event.includes('*')) this.reject(at, `the wildcard ${event}`);
        const transitions = state.transitions.get(event) ?? [];
        transitions.push(...definitions.map((definition) => this.transition(node, definition)));
        state.transitions.set(event, transitions);
      }
      state.always.push(
        ...(at.always ?? []).map((definition) => this.transition(node, definition)),
      );
    }
  }

  private transition(leaf: Node, definition: Definition): Transition {
    const { source, target: targets, actions, reenter } = definition;
    const guard = this.guard(source, definition.guard);
    if (targets === undefined || targets.length === 0) {
      return { guard, steps: this.steps(actions), target: undefined };
    }
    const target = targets[0] as Node;
    const domain = this.domain(source, target, reenter);
    const exited = ancestorsUpTo(leaf, domain);
    const above = ancestorsUpTo(target, domain).toReversed();
    const [to, below] = this.descend(target);
    const steps = [
      ...exited.flatMap((node) => this.steps(node.exit)),
      ...this.steps(actions),
      ...[...above, ...below].flatMap((node) => this.steps(node.entry)),
    ];
    return { guard, steps, target: this.state(to) };
  }

  /**
   * Returns the innermost state that is neither exited nor entered (XState's getTransitionDomain).
   */
  private domain(source: Node, target: Node, reenter: boolean): Node | undefined {
    if (!reenter && (target === source || isWithin(target, source))) return source;
    let domain: Node | undefined = source.parent;
    while (domain !== undefined && !isWithin(target, domain)) domain = domain.parent;
    return domain;
  }

  private descend(node: Node): [leaf: Node, entered: Node[]] {
    const entered: Node[] = [];
    let at = node;
    while (at.initial?.target[0] !== undefined) {
      if (at.initial.actions.length > 0) this.reject(at, 'an initial transition with actions');
      at = at.initial.target[0];
      entered.push(at);
    }
    return [at, entered];
  }

  private state(node: Node): State {
    const state = this.states.get(node.path.join('.'));
    assert(state, `${node.id} must be atomic`);
    return state;
  }

  private guard(node: Node, guard: unknown): Transition['guard'] {
    if (guard === undefined) return undefined;
    if (typeof guard === 'function') {
      if ('check' in guard) this.reject(node, 'a built-in guard');
      return guard as (args: ActionArgs) => boolean;
    }
    const { type, params } =
      typeof guard === 'string' ? { type: guard, params: undefined } : (guard as Named);
    const found: unknown = this.machine.implementations.guards[type];
    if (typeof found !== 'function' || 'check' in found) this.reject(node, `the guard '${type}'`);
    const check = found as Evaluate<boolean>;
    if (params === undefined) return check;
    return (args) => check(args, typeof params === 'function' ? params(args) : params);
  }

  private steps(actions: readonly unknown[]): Step[] {
    return actions.map((action) => this.step(action));
  }

  private step(action: unknown, params?: unknown): Step {
    const root = this.machine.root as unknown as Node;
    if (typeof action === 'string') return this.step({ type: action });
    if (typeof action === 'object') {
      const named = action as Named;
      const found: unknown = this.machine.implementations.actions[named.type];
      if (typeof found !== 'function') this.reject(root, `the action '${named.type}'`);
      if (typeof named.params === 'function') this.reject(root, 'computed params');
      return this.step(found, named.params);
    }
    const built = action as BuiltIn;
    switch (built.type) {
      case 'xstate.assign':
        return assignStep(built.assignment as Evaluate<object>, params);
      case 'xstate.emit': {
        const what = built.event as ChartEvent | Evaluate<ChartEvent>;
        return typeof what === 'function'
          ? ({ context }, event, port) => port.effect(what({ context, event }, params) as never)
          : (_live, _event, port) => port.effect(what as never);
      }
      case 'xstate.cancel': {
        const id = built.sendId as string;
        return (_live, _event, port) => port.disarm(id);
      }
      case 'xstate.raise':
        return this.raise(built, params);
      default:
        return this.reject(root, `the action '${String(built.type)}'`);
    }
  }

  private raise({ id, delay, event }: BuiltIn, params: unknown): Step {
    if (delay === undefined || id === undefined || typeof event !== 'object') {
      this.reject(this.machine.root as unknown as Node, 'a raise without delay, id or plain event');
    }
    const ms = this.delay(delay);
    return ({ context }, cause, port) =>
      port.arm(
        id,
        typeof ms === 'number' ? ms : ms({ context, event: cause }, params),
        event as ChartEvent,
      );
  }

  private delay(delay: unknown): number | Evaluate<number> {
    const found: unknown =
      typeof delay === 'string' ? this.machine.implementations.delays[delay] : delay;
    assert(
      typeof found === 'number' || typeof found === 'function',
      `${this.machine.id}: the delay '${String(delay)}' must be defined`,
    );
    return found as number | Evaluate<number>;
  }
}

interface Named {
  readonly type: string;
  readonly params?: unknown;
}
interface BuiltIn {
  readonly type?: string;
  readonly assignment?: unknown;
  readonly event?: unknown;
  readonly sendId?: unknown;
  readonly delay?: unknown;
  readonly id?: string;
}

const isWithin = (node: Node, ancestor: Node): boolean => {
  for (let at = node.parent; at !== undefined; at = at.parent) if (at === ancestor) return true;
  return false;
};

/** Returns `node` and its ancestors, up to but excluding `end`. */
function ancestorsUpTo(node: Node, end: Node | undefined): Node[] {
  const nodes: Node[] = [];
  for (let at: Node | undefined = node; at !== undefined && at !== end; at = at.parent) {
    nodes.push(at);
  }
  return nodes;
}
