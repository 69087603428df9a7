/** Creates the shapes of lanes. */
import { type Dictionary, type Phrase, translatePhrase } from '../phrase.ts';
import type { Part, TextStyle } from '../picture.ts';
import { badgeSize, type Figure, type Inherited, type Rectangle, type Shape } from '../shapes.ts';
import { textSize } from '../text-size.ts';
import { lengthOfTime } from '../words/time.ts';

/** The picture around the lanes, which has their language and their numbers. */
export interface Surroundings {
  readonly dictionary: Dictionary;
  replayedWith(moment: string | undefined): string | undefined;
  badgesOf(part: Part, x: number, y: number, id: string): Shape[];
}

/** Returns a time on the axis, such as "−5 s". */
export const timeText = (time: number, dictionary: Dictionary): string =>
  time === 0
    ? '0'
    : (time < 0 ? '−' : '') + translatePhrase(lengthOfTime(Math.abs(time)), dictionary);

export class Pen {
  readonly shapes: Shape[];
  private readonly surroundings: Surroundings;
  private readonly inherited: Inherited;

  constructor(surroundings: Surroundings, inherited: Inherited, shapes: Shape[] = []) {
    this.surroundings = surroundings;
    this.inherited = inherited;
    this.shapes = shapes;
  }

  /** Returns a pen whose shapes belong to this part. */
  within({ key, addedIn, removedIn }: Part): Pen {
    const { surroundings, inherited } = this;
    const inner = {
      owner: key ?? inherited.owner,
      addedIn: surroundings.replayedWith(addedIn) ?? inherited.addedIn,
      removedIn: surroundings.replayedWith(removedIn) ?? inherited.removedIn,
    };
    return new Pen(surroundings, inner, this.shapes);
  }

  read(phrase: Phrase): string {
    return translatePhrase(phrase, this.surroundings.dictionary);
  }

  time(time: number): string {
    return timeText(time, this.surroundings.dictionary);
  }

  /** Returns the width of a part's number, with the space after it. */
  badgeRoom(part: Part): number {
    return this.surroundings.badgesOf(part, 0, 0, '').length * (badgeSize + 3);
  }

  /** Writes a part's number, if it has one, and a text after it. */
  label(id: string, style: TextStyle, text: string, x: number, middle: number, of: Part): void {
    this.shapes.push(...this.surroundings.badgesOf(of, x + badgeSize / 2, middle, id));
    if (text === '') return;
    const { width, height } = textSize(style, text);
    const part = {
      type: 'text',
      style,
      text,
      tone: of.tone,
      names: of.names,
      field: of.field,
    } as const;
    const box = { x: x + this.badgeRoom(of), y: middle - height / 2, width, height };
    this.shapes.push({ type: 'text', id, part, text, ...box, ...this.inherited });
  }

  /** @param path relative to the box's corner. */
  figure(id: string, figure: Figure, box: Rectangle, path: string, part: Part = {}): void {
    this.shapes.push({ type: 'figure', id, figure, path, part, ...box, ...this.inherited });
  }

  /** Adds an area without a frame, at which a person can point. */
  area(id: string, box: Rectangle, { key, names, field }: Part): void {
    const part = { type: 'group', columns: 1, items: [], key, names, field } as const;
    this.shapes.push({ type: 'group', id, part, ...box, ...this.inherited });
  }
}
