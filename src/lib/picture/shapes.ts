/** A picture after its layout: a flat list of shapes, in pixels at a scale of 1. */
import type { TimeAxis } from './lanes/time-axis.ts';
import type { Arrangement, Dots, Group, Link, Meter, Part, Text } from './picture.ts';
import type { Size } from './text-size.ts';

export interface Rectangle extends Size {
  readonly x: number;
  readonly y: number;
}

/** The properties that a shape takes from the groups around it. */
export interface Inherited {
  /** The nearest `key`. */
  readonly owner?: string | undefined;
  readonly addedIn?: string | undefined;
  readonly removedIn?: string | undefined;
}

/** The meaning of a path in a picture of lanes. */
export type Figure =
  | 'fold'
  | 'guide'
  | 'axis'
  | 'bar'
  | 'values'
  | 'gap'
  | 'arrow'
  | 'event'
  | 'success'
  | 'failure';

/** The area of a run in which a person may choose a moment. `from`, `to` and `zero` are those of the run. */
export interface Times {
  readonly type: 'times';
  readonly part: Part;
  readonly axis: TimeAxis;
  readonly from: number;
  readonly to: number;
  readonly zero: number;
  /** The times of its signs and bars, each with the height of its lane. */
  readonly changes: readonly { readonly at: number; readonly y: number }[];
}

export type Shape = Rectangle &
  Inherited & { readonly id: string } & (
    | { readonly type: 'group'; readonly part: Group }
    | { readonly type: 'text'; readonly part: Text; readonly text: string }
    | { readonly type: 'dots'; readonly part: Dots }
    | { readonly type: 'meter'; readonly part: Meter }
    /** `line` and `head` are SVG paths. */
    | { readonly type: 'link'; readonly part: Link; readonly line: string; readonly head: string }
    | {
        readonly type: 'figure';
        readonly part: Part;
        readonly figure: Figure;
        readonly path: string;
      }
    | Times
    | { readonly type: 'badge'; readonly number: number; readonly part?: undefined }
  );

export interface PictureLayout extends Size {
  /** In the order in which they are drawn. */
  readonly shapes: readonly Shape[];
  /** The factor by which to enlarge it. */
  readonly scale: number;
  /** False if it would be too small to read in its room. It is then drawn larger, and scrolls. */
  readonly fits: boolean;
  /** The picture as it is folded. */
  readonly arrangement: Arrangement;
}

export const badgeSize = 22;
export const dotPitch = 14;

/** Returns a moment's number, centred on a point. */
export const badgeAt = (
  x: number,
  y: number,
  of: string,
  moment: string,
  number: number,
): Shape => ({
  type: 'badge',
  id: `${of}#${moment}`,
  number,
  addedIn: moment,
  x: x - badgeSize / 2,
  y: y - badgeSize / 2,
  width: badgeSize,
  height: badgeSize,
});
