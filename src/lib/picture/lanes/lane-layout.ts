/** Lays out one lane: its track with bars, signs and values, the labels above it, and the measured gaps below it. */
import type { Gap, Lane, Sign } from '../lanes.ts';
import type { Part } from '../picture.ts';
import { textSize } from '../text-size.ts';
import { lengthOfTime } from '../words/time.ts';
import type { Pen } from './pen.ts';
import { Row, shorten } from './rows.ts';

/** Where a run's lanes lie across the picture. */
export interface Across {
  /** The picture's edges, and the start of the axis. */
  readonly left: number;
  readonly right: number;
  readonly start: number;
  /** When the run ends. */
  readonly to: number;
  xOf(at: number): number;
}

export const trackHeight = 20;
const plotHeight = 36;
const signSize = 10;
const signPaths = {
  event: 'M5,-1l6,6l-6,6l-6,-6z',
  success: 'M2,5a3,3 0 1 0 6,0a3,3 0 1 0 -6,0',
  failure: 'M1,0l8,10M9,0l-8,10',
} as const;
const signTones = { event: 'plain', success: 'ready', failure: 'failed' } as const;

const widthOf = (text: string): number => textSize('caption', text).width;

/** A row, with what to draw once its height in the picture is known. */
interface Line {
  readonly row: Row;
  readonly drawings: ((middle: number) => void)[];
  height: number;
}

const newLine = (height = 17): Line => ({ row: new Row(), drawings: [], height });

export class LaneLayout {
  private readonly pen: Pen;
  private readonly id: string;
  private readonly across: Across;
  private readonly mostAbove: number;
  private readonly track = newLine(trackHeight);
  private readonly above: Line[] = [];
  private readonly below: Line[] = [];

  /** @param mostAbove how many rows of labels it may have. Numbers and the labels of failures always get a place. */
  constructor(
    pen: Pen,
    id: string,
    lane: Lane,
    gaps: readonly Gap[],
    across: Across,
    mostAbove: number,
  ) {
    this.pen = pen;
    this.id = id;
    this.across = across;
    this.mostAbove = mostAbove;
    const signs = this.addSigns(lane.signs);
    this.addValues(lane);
    this.addBars(lane);
    // Signs lie on top of bars.
    this.track.drawings.push(...this.track.drawings.splice(0, signs));
    this.labelSigns(lane);
    this.addLabel(`${id}.number`, '', lane, [across.start]);
    for (const [index, gap] of gaps.entries()) this.addGap(gap.id ?? `${id}.gap${index}`, gap);
  }

  get height(): number {
    return [...this.above, this.track, ...this.below].reduce((sum, { height }) => sum + height, 0);
  }

  /** Returns the middle of its track. */
  draw(top: number): number {
    let [y, middle] = [top, top];
    for (const line of [...this.above.toReversed(), this.track, ...this.below]) {
      for (const drawing of line.drawings) drawing(y + line.height / 2);
      if (line === this.track) middle = y + line.height / 2;
      y += line.height;
    }
    return middle;
  }

  /** Draws one sign for all that would touch it. A success gives way to a failure. Returns how many remain. */
  private addSigns(signs: readonly Sign[]): number {
    const places: number[] = [];
    for (const shape of ['failure', 'event', 'success'] as const) {
      const first = places.length;
      for (const [index, sign] of signs.entries()) {
        if (sign.shape !== shape) continue;
        const x = this.across.xOf(sign.at);
        const near = places.findLastIndex(
          (other) => Math.abs(other - x) < (shape === 'event' ? 3 : 9),
        );
        if (near >= (shape === 'success' ? 0 : first)) continue;
        places.push(x);
        this.track.row.take(x - 2, x + 2);
        const id = sign.id ?? `${this.id}.sign${index}`;
        const part = { ...sign, tone: sign.tone ?? signTones[shape] };
        // Failures are drawn last.
        this.track.drawings.unshift((middle) => {
          const box = { x: x - 5, y: middle - 5, width: signSize, height: signSize };
          this.pen.within(sign).figure(id, shape, box, signPaths[shape], part);
        });
      }
    }
    return places.length;
  }

  private labelSigns({ signs, bars, values = [] }: Lane): void {
    const { xOf, start, right } = this.across;
    const isFirst = (sign: Sign): number => Number(sign.shape === 'failure');
    for (const [index, sign] of [...signs.entries()].sort(
      (a, b) => isFirst(b[1]) - isFirst(a[1]),
    )) {
      if (sign.label === undefined && sign.badge === undefined) continue;
      const text = sign.label === undefined ? '' : this.pen.read(sign.label);
      const [x, width] = [xOf(sign.at), widthOf(text) + this.pen.badgeRoom(sign)];
      if (width === 0) continue;
      const id = `${sign.id ?? `${this.id}.sign${index}`}.label`;
      const part = { ...sign, tone: sign.tone ?? (sign.shape === 'failure' ? 'failed' : 'plain') };
      const beside = [x + 9, x - 9 - width].filter(
        (left) =>
          values.length === 0 &&
          bars.every((bar) => xOf(bar.to) < left || xOf(bar.from) > left + width),
      );
      const left = this.track.row.place(beside, width, start, right);
      if (left !== undefined) this.write(this.track, id, text, left, part);
      else
        this.addLabel(
          id,
          text,
          part,
          [x - width / 2, x - 6, x + 6 - width],
          sign === signs.find(isFirst),
        );
    }
  }

  private addBars({ bars, signs }: Lane): void {
    const { xOf, right } = this.across;
    for (const [index, bar] of bars.entries()) {
      const id = bar.id ?? `${this.id}.bar${index}`;
      const [x, end] = [xOf(bar.from), xOf(bar.to)];
      const width = Math.max(2, end - x - 1);
      this.track.drawings.push((middle) => {
        const box = { x, y: middle - 9, width, height: 18 };
        this.pen.within(bar).figure(id, 'bar', box, `M0,0h${width}v18H0z`, bar);
      });
      const text = bar.label === undefined ? '' : this.pen.read(bar.label);
      const needed = widthOf(text) + this.pen.badgeRoom(bar);
      if (needed === 0) continue;
      // The last bar's label may follow it, but not a failure that ended it: it would name the state after that.
      const mayFollow =
        index === bars.length - 1 &&
        !signs.some(({ at, tone }) => at === bar.to && tone === 'failed');
      const lefts = Array.from({ length: Math.ceil(width / 6) }, (_, step) => x + 4 + step * 6);
      const left =
        this.track.row.place(lefts, needed, x, end - 2) ??
        (mayFollow ? this.track.row.place([end + 8], needed, x, right) : undefined);
      const part = { ...bar, tone: 'plain' } as const;
      if (left !== undefined) this.write(this.track, `${id}.label`, text, left, part);
      else if (this.pen.badgeRoom(bar) > 0) this.addLabel(`${id}.label`, text, part, [x]);
    }
  }

  /** Draws a step line. The first, last, highest and lowest values get their labels first. */
  private addValues({ values = [], tone }: Lane): void {
    const { xOf, start, right, to } = this.across;
    if (values.length === 0) return;
    this.track.height = plotHeight;
    const numbers = values.map(({ value }) => value);
    const [least, most] = [Math.min(...numbers), Math.max(...numbers)];
    const yOf = (value: number): number =>
      plotHeight - 3 - (most === least ? 0 : ((value - least) / (most - least)) * (plotHeight - 6));
    const steps = values.map(
      ({ at, value }, index) =>
        `${index === 0 ? `M${xOf(at) - start},` : `H${xOf(at) - start}V`}${yOf(value)}`,
    );
    this.track.drawings.push((middle) => {
      const box = {
        x: start,
        y: middle - plotHeight / 2,
        width: xOf(to) - start,
        height: plotHeight,
      };
      this.pen.figure(`${this.id}.values`, 'values', box, `${steps.join('')}H${box.width}`, {
        tone,
      });
    });
    const order = [numbers.indexOf(most), values.length - 1, 0, numbers.indexOf(least)];
    for (const index of new Set([...order, ...values.keys()])) {
      const { at, value, label } = values[index] as (typeof values)[number];
      if (label === values[index - 1]?.label && !order.includes(index)) continue;
      const [x, width, y] = [xOf(at), widthOf(label), yOf(value)];
      const fitsStep = x + width + 4 <= xOf(values[index + 1]?.at ?? to);
      if (!fitsStep && !order.includes(index)) continue;
      // A sign may stand where the value changes.
      const lefts = [4, 12].map((distance) => Math.min(x + distance, right - width));
      const left = this.track.row.place(lefts, width, start, right);
      if (left === undefined) continue;
      const offset = y - plotHeight / 2 + (y > plotHeight / 2 ? -9 : 9);
      this.track.drawings.push((middle) =>
        this.pen.label(`${this.id}.value${index}`, 'caption', label, left, middle + offset, {
          tone: 'plain',
        }),
      );
    }
  }

  /** Writes a label above the track, at the first of these places that is free. */
  private addLabel(
    id: string,
    whole: string,
    part: Part,
    lefts: readonly number[],
    isNeeded = false,
  ): void {
    const { left: least, right } = this.across;
    const badge = this.pen.badgeRoom(part);
    const text = shorten('caption', whole, right - least - badge);
    const width = widthOf(text) + badge;
    if (width === 0) return;
    const inside = lefts.map((x) => Math.max(least, Math.min(x, right - width)));
    for (let index = 0; isNeeded || badge > 0 || index < this.mostAbove; index++) {
      const line = (this.above[index] ??= newLine());
      const left = line.row.place(inside, width, -Infinity, Infinity);
      if (left === undefined) continue;
      this.write(line, id, text, left, part);
      return;
    }
  }

  /** Draws a bracket, with its label inside it, beside it or else below it. */
  private addGap(id: string, gap: Gap): void {
    const { xOf, left: least, start, right } = this.across;
    const [x, badge] = [xOf(gap.from), this.pen.badgeRoom(gap)];
    const length = Math.max(3, xOf(gap.to) - x);
    const whole = `${this.pen.read(lengthOfTime(gap.to - gap.from))} · ${this.pen.read(gap.label)}`;
    const text = shorten('caption', whole, right - least - badge);
    const width = widthOf(text) + badge;
    const isInside = width + 24 <= length;
    const centred = Math.max(least, Math.min(x + (length - width) / 2, right - width));
    const beside = [x + length + 6, x - 6 - width].filter(
      (at) => at >= least && at + width <= right,
    );
    const lefts = isInside
      ? [centred]
      : beside.toSorted((a, b) => Number(a < start) - Number(b < start));
    const part = { ...gap, tone: gap.tone ?? 'accent' };
    for (let index = 0; ; index++) {
      const line = (this.below[index] ??= newLine(19));
      if (!line.row.isFree(x + 5, x + length - 5)) continue;
      const labelLine = lefts.length > 0 ? line : (this.below[index + 1] ??= newLine());
      const left = labelLine.row.place(
        lefts.length > 0 ? lefts : [centred],
        width,
        -Infinity,
        Infinity,
      );
      if (left === undefined) continue;
      line.row.take(x, x + length);
      if (labelLine !== line && line.drawings.length === 0) line.height = 10;
      const hole = isInside ? `H${left - x - 4}M${left - x + width + 4},9` : '';
      line.drawings.push((middle) => {
        const box = { x, y: middle - 9, width: length, height: 13 };
        const path = `M0,0V13M0,9${hole}H${length}M${length},0V13`;
        this.pen.within(gap).figure(id, 'gap', box, path, part);
      });
      this.write(labelLine, `${id}.label`, text, left, part);
      return;
    }
  }

  private write(line: Line, id: string, text: string, left: number, part: Part): void {
    line.height = Math.max(line.height, this.pen.badgeRoom(part) > 0 ? 22 : 17);
    line.drawings.push((middle) =>
      this.pen.within(part).label(id, 'caption', text, left, middle, part),
    );
  }
}
