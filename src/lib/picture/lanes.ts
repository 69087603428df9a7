/** Lanes on one time axis, as data. Times are simulated milliseconds. The layout gives them their places, and folds long waits. */
import type { Phrase } from './phrase.ts';
import type { ItemPart, Part, Tone } from './picture.ts';
import type { Size } from './text-size.ts';

export interface Lanes extends ItemPart {
  readonly type: 'lanes';
  /** One run, or two that share the axis: before and after a change. */
  readonly runs: readonly Run[];
  /** The layout sets it to what the rest of the picture leaves. */
  readonly room?: Size | undefined;
}

export interface Run {
  /** Says how this run differs from the other, such as "without preStop". */
  readonly label?: Phrase | undefined;
  readonly from: number;
  readonly to: number;
  /** The time that the axis calls 0. Two runs are aligned at it. */
  readonly zero: number;
  /** Whether its times are those of the open session, so that choosing a moment can move the cluster there. */
  readonly isSeekable: boolean;
  /** From top to bottom. */
  readonly lanes: readonly Lane[];
  readonly arrows: readonly Cause[];
  readonly gaps: readonly Gap[];
}

/** A Pod, a component or a caller. */
export interface Lane extends Part {
  readonly id: string;
  /** Its kind or its role, such as `Pod`. */
  readonly caption?: Phrase | undefined;
  readonly name: Phrase;
  /** In the order of time, without overlaps. */
  readonly bars: readonly Bar[];
  readonly signs: readonly Sign[];
  /** A quantity, such as the replicas. Each value holds until the next. */
  readonly values?: readonly Value[] | undefined;
  /** Whether the layout may count it as "2 more" when room is short. */
  readonly isMinor?: boolean | undefined;
}

/** A state that lasted. Its label is drawn if the bar has room for it. */
export interface Bar extends Part {
  readonly from: number;
  readonly to: number;
  readonly tone: Tone;
  readonly label?: Phrase | undefined;
}

/** Something that happened at one time. Requests and probes repeat, so they do not keep a wait from folding. */
export interface Sign extends Part {
  readonly at: number;
  readonly shape: 'event' | 'success' | 'failure';
  readonly label?: Phrase | undefined;
}

export interface Value {
  readonly at: number;
  readonly value: number;
  readonly label: string;
}

export interface LanePoint {
  readonly lane: string;
  readonly at: number;
}

/** An arrow from something that happened to what it caused. */
export interface Cause {
  readonly from: LanePoint;
  readonly to: LanePoint;
}

/** A measured time. The layout writes its length before the label: "30 s · terminationGracePeriodSeconds". */
export interface Gap extends Part {
  /** The lane beside which it is drawn. */
  readonly lane: string;
  readonly from: number;
  readonly to: number;
  /** The setting that decided its length, or what happened during it. */
  readonly label: Phrase;
}
