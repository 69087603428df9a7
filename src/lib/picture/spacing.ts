/** The pixels inside and between a picture's boxes. */
import type { Frame, Group, Pixels, Space } from './picture.ts';
import type { Size } from './text-size.ts';

/** Each has its usual pixels, and those of a picture that is short of room. */
type Spacing = readonly [usual: Pixels, tight: Pixels];

// prettier-ignore
const paddings: Readonly<Record<Frame | 'slim', Spacing>> = {
  pod: [[16, 9], [8, 5]],
  outline: [[16, 9], [8, 5]],
  card: [[12, 8], [7, 4]],
  machine: [[14, 10], [6, 5]],
  area: [[14, 12], [5, 5]],
  virtual: [[18, 8], [12, 4]],
  slim: [[11, 4], [7, 2]],
};

// prettier-ignore
const gaps: Readonly<Record<'texts' | 'boxes' | 'wide' | 'links', Spacing>> = {
  texts: [[7, 3], [5, 1]],
  boxes: [[14, 10], [5, 4]],
  wide: [[24, 12], [12, 4]],
  links: [[56, 42], [30, 27]],
};

/** A number on a box's corner must not cover its first word. */
const besideBadge = 11;

export function paddingOf({ frame, padding, badge }: Group, isTight = false): Pixels {
  if (typeof padding === 'object') return padding;
  const kind = padding ?? frame;
  if (kind === undefined) return [0, 0];
  const [left, top] = paddings[kind][isTight ? 1 : 0];
  return [badge === undefined ? left : Math.max(left, besideBadge), top];
}

export function gapOf({ gap, items }: Group, isTight = false): Pixels {
  if (typeof gap === 'number') return [gap, gap];
  if (typeof gap === 'object') return gap;
  const hasBoxes = items.some((item) => item.type === 'group' && item.frame);
  return gaps[gap ?? (hasBoxes ? 'boxes' : 'texts')][isTight ? 1 : 0];
}

/** @param label the size of the label of the link that crosses it. */
export function sizeOfSpace({ width = 0, height = 0, axis }: Space, label?: Size): Size {
  const size = label ?? { width: 0, height: 0 };
  if (axis === 'x') return { width: Math.max(34, size.width + 14), height };
  // The label is on the right of a line in the middle.
  if (axis === 'y') return { width: label ? 2 * (size.width + 11) : 0, height: 27 };
  return { width: Math.max(width, size.width), height: Math.max(height, size.height) };
}
