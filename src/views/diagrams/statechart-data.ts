/** The data of the statechart diagram, and of breakpoints on states. */

/** Selects instances of one chart. In a pattern, `*` stands for any text. */
export interface ChartScope {
  readonly chart: string;
  /** The index of the machine. Without it, all machines. */
  readonly site?: number | undefined;
  /** Patterns, of which the instance's subject must match one. */
  readonly subjects?: readonly string[] | undefined;
  /** Patterns, of which the instance's key must match one. */
  readonly keys?: readonly string[] | undefined;
  /** Whether to leave out the API requests of the cluster's own components. */
  readonly isOwnOnly?: boolean | undefined;
}

/** The charts of one component or object. */
export interface ChartOwner {
  /** As in `Deployment web` or `kube-scheduler`. */
  readonly name: string;
  /** The main chart comes first. */
  readonly scopes: readonly ChartScope[];
  /** Its cluster, if the world has several. */
  readonly cluster?: string;
}

/** The user's choices within the charts of one component or object. */
export interface ChartChoice {
  readonly chart?: string | undefined;
  readonly controller?: string | undefined;
  readonly instance?: string | undefined;
  readonly isOwnOnly?: boolean | undefined;
  /** The charts to show if the selected object no longer exists. */
  readonly owner?: ChartOwner | undefined;
}

export interface ChartArrow {
  readonly from: string;
  readonly to: string;
  /** The event's type. Empty for a transition without an event. */
  readonly type: string;
  /** The event as the definition names it: its type, `after DELAY` or `always`. */
  readonly event: string;
}

/** A chart's definition, flattened to its innermost states. The initial state comes first. */
export interface ChartShape {
  readonly id: string;
  readonly states: readonly { readonly id: string; readonly isFinal: boolean }[];
  readonly arrows: readonly ChartArrow[];
}

/** A transition that has happened. `from` is empty for an instance's start. */
export interface ChartStep {
  readonly at: number;
  readonly from: string;
  readonly to: string;
  /** The type of the event that caused it. */
  readonly event: string;
  readonly detail: string;
}

export interface ChartInstanceView {
  /** `SITE/NUMBER`, which is the same in every replay. */
  readonly id: string;
  readonly name: string;
  readonly machine: string;
  /** False once it has finished, or its program has ended. */
  readonly isRunning: boolean;
  /** The latest transitions, oldest first. The last one leads to the current state. */
  readonly steps: readonly ChartStep[];
  /** The due times of its timers, by their event's type. */
  readonly timers: Readonly<Record<string, number>>;
}

export interface ChartCounts {
  /** How many running instances are in each state. */
  readonly counts: Readonly<Record<string, number>>;
  /** How often each state has been entered. */
  readonly entries: Readonly<Record<string, number>>;
  /** Whether `entries` counts only the transitions that are still kept. */
  readonly isRecentOnly: boolean;
}

export interface StatechartData extends ChartCounts {
  readonly owner: ChartOwner;
  /** The shown one of the owner's scopes, narrowed by the user's choices. */
  readonly scope: ChartScope;
  readonly shape: ChartShape;
  /** The controllers to choose from, busiest first. Empty unless there is a choice. */
  readonly controllers: readonly string[];
  readonly controller: string | undefined;
  /** The component that a hold must name to stop this chart, if it shows one queue. */
  readonly component: string | undefined;
  /** The instances that moved last, with the newest first. */
  readonly instances: readonly ChartInstanceView[];
  /** The number of instances that are not listed. */
  readonly omitted: number;
  /** The id of the chosen instance, or else of the one that moved last. */
  readonly focus: string | undefined;
}

/** Pauses once, when an instance in the scope enters the state. */
export interface StateBreakpoint {
  readonly scope: ChartScope;
  readonly state: string;
  readonly owner: ChartOwner;
  /** The selection's key in the cluster view. Absent for the diagram of a lesson's step. */
  readonly selected?: string | undefined;
}

export interface StateHit {
  readonly breakpoint: StateBreakpoint;
  /** The instance at the moment that it entered the state. */
  readonly instance: ChartInstanceView;
}
