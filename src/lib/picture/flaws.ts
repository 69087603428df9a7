/** Finds the mistakes that a form can make. For tests, and for the sheets of pictures. */
import type { Picture } from './picture.ts';
import type { PictureLayout, Rectangle, Shape } from './shapes.ts';

/** A text's box is a little larger than its letters. */
const tolerance = 3;

const overlap = (a: Rectangle, b: Rectangle): boolean =>
  Math.min(a.x + a.width - b.x, b.x + b.width - a.x, a.y + a.height - b.y, b.y + b.height - a.y) >
  tolerance;

const nameOf = (shape: Shape): string => (shape.type === 'text' ? `"${shape.text}"` : shape.id);

export function flawsOf(picture: Picture, { shapes, fits, arrangement }: PictureLayout): string[] {
  const ids = shapes.map(({ id }) => id);

  const ends = arrangement.links.flatMap(({ from, to }) => [from, to]);
  const badgeFlaw = (moment: string): string | [] => {
    const { length } = shapes.filter(({ type, addedIn }) => type === 'badge' && addedIn === moment);
    return length === 1 ? [] : `${moment} has ${length === 0 ? 'no badge' : `${length} badges`}`;
  };
  return [
    ...(fits ? [] : ['too small to read']),
    ...ids.filter((id, index) => ids.indexOf(id) < index).map((id) => `two shapes are ${id}`),
    ...ends.filter((id) => !ids.includes(id)).map((id) => `a link lacks its end ${id}`),
    ...picture.moments.flatMap(({ id }) => badgeFlaw(id)),
    ...coveredLabels(shapes).map(([a, b]) => `${nameOf(a)} covers ${nameOf(b)}`),
  ];
}

/** Returns the pairs of texts and numbers of which one covers the other. */
export function coveredLabels(shapes: readonly Shape[]): (readonly [Shape, Shape])[] {
  const labels = shapes.filter(({ type }) => type === 'text' || type === 'badge');
  return labels.flatMap((a, index) =>
    labels
      .slice(0, index)
      .filter((b) => overlap(a, b))
      .map((b) => [a, b] as const),
  );
}
