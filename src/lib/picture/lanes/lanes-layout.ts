/** Lays out lanes: names on the left, each run under its label, and the axis below. */
import type { Cause, Lane, Lanes, Run } from '../lanes.ts';
import type { TextStyle } from '../picture.ts';
import { pictureRooms } from '../rooms.ts';
import type { Inherited, Rectangle, Shape } from '../shapes.ts';
import { type Size, textSize } from '../text-size.ts';
import { say } from '../words/all-forms.ts';
import { lengthOfTime } from '../words/time.ts';
import { LaneLayout, trackHeight } from './lane-layout.ts';
import { Pen, type Surroundings } from './pen.ts';
import { Row, shorten } from './rows.ts';
import { placeOf, ticksOf, type TimeAxis, timeAxisOf } from './time-axis.ts';

/** How much is drawn. */
interface Detail {
  /** Pixels between lanes. */
  readonly spacing: number;
  /** The rows of labels that a lane may have above it. */
  readonly labelRows: number;
  /** The minor lanes that each run may count instead of drawing them. */
  readonly counted: number;
}

interface PlacedLanes extends Size {
  readonly shapes: Shape[];
  /** Whether it has all lanes, and room for labels. */
  readonly isWhole: boolean;
}

const axisHeight = 24;
const headingHeight = 22;
/** A name such as `web` says little, so it keeps its caption when longer names lose theirs. */
const shortNameWidth = 70;

const styleOf = ({ name }: Lane): TextStyle => (typeof name === 'string' ? 'name' : 'caption');

const isBehind = (shape: Shape): boolean =>
  shape.type === 'figure' && (shape.figure === 'fold' || shape.figure === 'guide');

/** A lane with a failure, a number or a measured gap is always drawn. */
const canBeCounted = (lane: Lane, { gaps }: Run): boolean =>
  lane.isMinor === true &&
  !gaps.some((gap) => gap.lane === lane.id) &&
  !lane.signs.some(({ shape }) => shape === 'failure') &&
  [lane, ...lane.bars, ...lane.signs].every(({ badge }) => badge === undefined);

/** Draws as much as the room's height allows. */
export function layOutLanes(
  lanes: Lanes,
  surroundings: Surroundings,
  corner = { x: 0, y: 0 },
  id = '',
  inherited: Inherited = {},
): PlacedLanes {
  const room = { x: corner.x, y: corner.y, ...(lanes.room ?? pictureRooms.full) };
  const minor = Math.max(
    0,
    ...lanes.runs.map((run) => run.lanes.filter((lane) => canBeCounted(lane, run)).length),
  );
  const draw = (detail: Detail): PlacedLanes => {
    const pen = new Pen(surroundings, inherited);
    const height = drawLanes(pen, id, lanes, room, detail) - room.y;
    const shapes = pen.shapes.sort((a, b) => Number(isBehind(b)) - Number(isBehind(a)));
    return { shapes, width: room.width, height, isWhole: detail.spacing > 2 };
  };
  const fits = ({ height }: Size): boolean => height <= room.height;
  const whole = draw({ spacing: 4, labelRows: 2, counted: 0 });
  if (fits(whole)) {
    const rows = lanes.runs.reduce((sum, run) => sum + run.lanes.length + 1, 0);
    const spacing = Math.min(14, 4 + Math.floor((room.height - whole.height) / rows));
    return spacing > 4 ? draw({ spacing, labelRows: 2, counted: 0 }) : whole;
  }
  // Bisects for the fewest counted lanes.
  let best: PlacedLanes | undefined;
  for (let [least, most] = [0, minor]; least <= most;) {
    const counted = (least + most) >> 1;
    const placed = draw({ spacing: 2, labelRows: 1, counted });
    if (fits(placed)) [best, most] = [placed, counted - 1];
    else least = counted + 1;
  }
  return best ?? draw({ spacing: 1, labelRows: 0, counted: minor });
}

export function sizeOfLanes(lanes: Lanes, surroundings: Surroundings): Size {
  const { width, height } = layOutLanes(lanes, surroundings);
  return { width, height };
}

/** Returns the lower edge. */
function drawLanes(pen: Pen, id: string, lanes: Lanes, room: Rectangle, detail: Detail): number {
  const runs = lanes.runs.map((run) => {
    const minor = run.lanes.filter((lane) => canBeCounted(lane, run));
    const counted = detail.counted > 0 ? minor.slice(-detail.counted) : [];
    return {
      ...run,
      lanes: run.lanes.filter((lane) => !counted.includes(lane)),
      counted: counted.length,
    };
  });
  const names = nameColumn(
    pen,
    runs.flatMap((run) => run.lanes),
    room.width,
  );
  const [left, right] = [room.x, room.x + room.width];
  const [start, end] = [left + names.width + 12, right - 6];
  const axis = timeAxisOf(runs, start, end);
  let y = room.y;
  for (const [index, run] of runs.entries()) {
    const runId = `${id}.${index}`;
    const more = run.counted > 0 ? pen.read(say('more', run.counted)) : '';
    const moreWidth = textSize('caption', more).width;
    if (index > 0) y += detail.spacing;
    if (run.label !== undefined) {
      const text = shorten('title', pen.read(run.label), room.width - moreWidth - 8);
      if (index > 0)
        pen.figure(`${runId}.rule`, 'axis', { ...room, y, height: 0 }, `M0,0H${room.width}`);
      pen.label(`${runId}.label`, 'title', text, left, y + headingHeight / 2 + 1, {});
      pen.label(`${runId}.more`, 'caption', more, right - moreWidth, y + headingHeight / 2 + 1, {});
      y += headingHeight;
    }
    const top = y;
    const xOf = (at: number): number =>
      Math.round(placeOf(axis, Math.min(run.to, Math.max(run.from, at)) - run.zero) * 10) / 10;
    const middles = new Map<string, number>();
    for (const lane of run.lanes) {
      const [lanePen, laneId] = [pen.within(lane), laneIdOf(lane, index)];
      const gaps = run.gaps.filter((gap) => gap.lane === lane.id);
      const across = { left, right, start, to: run.to, xOf };
      const layout = new LaneLayout(lanePen, laneId, lane, gaps, across, detail.labelRows);
      const middle = layout.draw(y + detail.spacing / 2);
      const box = { x: left, y: middle - trackHeight / 2, width: names.width, height: trackHeight };
      lanePen.area(laneId, box, lane);
      names.write(lanePen, laneId, lane, left + names.width, middle);
      pen.figure(
        `${laneId}.track`,
        'guide',
        { x: start, y: middle, width: end - start, height: 0 },
        `M0,0H${end - start}`,
      );
      middles.set(lane.id, middle);
      y += layout.height + detail.spacing;
    }
    for (const [number, arrow] of run.arrows.entries())
      drawArrow(pen, `${runId}.arrow${number}`, arrow, xOf, middles);
    if (run.label === undefined && more !== '') {
      pen.label(
        `${runId}.more`,
        'caption',
        more,
        Math.max(left, start - 12 - moreWidth),
        y + 9,
        {},
      );
      y += 18;
    }
    const area = { x: start, y: top, width: end - start, height: y - top };
    drawGuides(pen, runId, axis, area);
    const height = area.height + (index === runs.length - 1 ? axisHeight : 0);
    const { from, to, zero, isSeekable } = run;
    const changes = run.lanes.flatMap(({ id: lane, bars, signs, values = [] }) =>
      [...signs, ...values, ...bars.map((bar) => ({ at: bar.from }))].map(({ at }) => ({
        at,
        y: middles.get(lane) ?? 0,
      })),
    );
    const times = { axis, from, to, zero, changes };
    if (isSeekable)
      pen.shapes.push({ type: 'times', id: `${runId}.times`, part: {}, ...times, ...area, height });
  }
  drawAxis(pen, id, axis, { x: start, y, width: end - start, height: 5 }, left, right);
  pen.label(`${id}.number`, 'caption', '', left, y + 13, lanes);
  return y + axisHeight;
}

/** The lanes of two runs may have the same ids. */
export const laneIdOf = ({ id }: Lane, run: number): string => (run === 0 ? id : `${id}@${run}`);

/** Captions are written only if all fit beside their names. */
function nameColumn(pen: Pen, lanes: readonly Lane[], room: number) {
  const most = Math.max(110, Math.min(300, room * 0.32));
  const nameOf = (lane: Lane): string => shorten(styleOf(lane), pen.read(lane.name), most);
  const nameWidth = (lane: Lane): number => textSize(styleOf(lane), nameOf(lane)).width;
  const captionWidth = ({ caption }: Lane): number =>
    caption === undefined ? 0 : textSize('caption', pen.read(caption)).width + 6;
  const wholeWidth = (lane: Lane): number => nameWidth(lane) + captionWidth(lane);
  const hasAllCaptions = lanes.every((lane) => wholeWidth(lane) <= most);
  const hasCaption = (lane: Lane): boolean =>
    hasAllCaptions || (nameWidth(lane) <= shortNameWidth && wholeWidth(lane) <= most);
  return {
    width: Math.max(30, ...lanes.map((lane) => (hasCaption(lane) ? wholeWidth : nameWidth)(lane))),
    write(lanePen: Pen, id: string, lane: Lane, right: number, middle: number): void {
      const x = right - nameWidth(lane);
      const names = lane.names ?? (typeof lane.name === 'string' ? [lane.name] : undefined);
      lanePen.label(`${id}.name`, styleOf(lane), nameOf(lane), x, middle, { tone: 'plain', names });
      if (hasCaption(lane) && lane.caption !== undefined)
        lanePen.label(
          `${id}.caption`,
          'caption',
          pen.read(lane.caption),
          x - captionWidth(lane),
          middle,
          {},
        );
    },
  };
}

function drawArrow(
  pen: Pen,
  id: string,
  { from, to }: Cause,
  xOf: (at: number) => number,
  middles: ReadonlyMap<string, number>,
): void {
  const [top, bottom] = [middles.get(from.lane), middles.get(to.lane)];
  if (top === undefined || bottom === undefined) return;
  const inset = Math.sign(bottom - top) * 6;
  const [x, y] = [xOf(from.at), top + inset];
  const [dx, dy] = [xOf(to.at) - x, bottom - inset - y];
  if (dx === 0 && dy === 0) return;
  const barb = (turn: number): string => {
    const angle = Math.atan2(dy, dx) + turn;
    return `${(dx - 7 * Math.cos(angle)).toFixed(1)},${(dy - 7 * Math.sin(angle)).toFixed(1)}`;
  };
  const texts = pen.shapes.filter(({ type }) => type === 'text');
  const path = `${lineAround(texts, x, y, dx, dy)}M${barb(0.45)}L${dx},${dy}L${barb(-0.45)}`;
  pen.figure(id, 'arrow', { x, y, width: 0, height: 0 }, path);
}

/** Returns a straight path from 0,0, which is interrupted where it would cross a text. */
function lineAround(
  texts: readonly Rectangle[],
  x: number,
  y: number,
  dx: number,
  dy: number,
): string {
  /** Returns the shares of the way between which it is inside a range. */
  const within = (start: number, way: number, from: number, length: number): number[] =>
    [from - start, from + length - start]
      .map((edge) => edge / (way || 0.001))
      .sort((a, b) => a - b);
  const crossings = texts
    .map((text) => {
      const [left = 0, right = 0] = within(x, dx, text.x - 1, text.width + 2);
      const [top = 0, bottom = 0] = within(y, dy, text.y + 2, text.height - 4);
      return { from: Math.max(0, left, top), to: Math.min(1, right, bottom) };
    })
    .filter(({ from, to }) => from < to)
    .sort((a, b) => a.from - b.from);
  const point = (share: number): string => `${(dx * share).toFixed(1)},${(dy * share).toFixed(1)}`;
  let [path, reached] = ['', 0];
  for (const { from, to } of [...crossings, { from: 1, to: 1 }]) {
    if (from > reached) path += `M${point(reached)}L${point(from)}`;
    reached = Math.max(reached, to);
  }
  return path;
}

/** Draws the line at 0, and a band behind each fold. */
function drawGuides(pen: Pen, id: string, axis: TimeAxis, { y, height }: Rectangle): void {
  for (const [index, { left, right }] of axis.filter(({ isFolded }) => isFolded).entries()) {
    const box = { x: left + 3, y, width: right - left - 6, height };
    pen.figure(`${id}.fold${index}`, 'fold', box, `M0,0h${box.width}v${height}H0z`);
  }
  if (ticksOf(axis, 100)[0] === 0)
    pen.figure(
      `${id}.zero`,
      'guide',
      { x: placeOf(axis, 0), y, width: 0, height },
      `M0,0V${height}`,
    );
}

/** Draws the axis. A fold is a zigzag, under which its length stands. */
function drawAxis(
  pen: Pen,
  id: string,
  axis: TimeAxis,
  box: Rectangle,
  least: number,
  most: number,
): void {
  const row = new Row();
  row.take(least, least + 18);
  const write = (name: string, text: string, centre: number, tone?: 'plain'): boolean => {
    const { width } = textSize('caption', text);
    const lefts = (tone ? [0, -8, 8, -16, 16] : [0]).map((shift) =>
      Math.min(centre - width / 2 + shift, most - width),
    );
    const left = row.place(lefts, width, least, most);
    if (left !== undefined)
      pen.label(`${id}.${name}`, 'caption', text, left, box.y + 15, { tone, names: [] });
    return left !== undefined;
  };
  const writeTicks = (times: readonly number[]): string[] =>
    times
      .filter((time) => write(`tick${time}`, pen.time(time), placeOf(axis, time)))
      .map((time) => `M${placeOf(axis, time) - box.x},0v5`);
  const times = ticksOf(axis, 64);
  const ticks = writeTicks(times.filter((time) => time === 0));
  const line = axis.map(({ from, to, left, right, isFolded }, index) => {
    if (!isFolded) return `H${right - box.x}`;
    const length = to - from;
    const rounded = (unit: number): number => Math.round(length / unit) * unit || length;
    const texts = [length, rounded(1000), rounded(60_000), rounded(3_600_000)].map(
      (ms, rank) => (rank > 1 && ms !== length ? '≈' : '+') + pen.read(lengthOfTime(ms)),
    );
    const fitting = texts.find((text) => textSize('caption', text).width <= right - left - 5);
    const shortest = texts.reduce((a, b) => (b.length < a.length ? b : a));
    write(`fold${index}`, fitting ?? shortest, (left + right) / 2, 'plain');
    return `H${(left + right) / 2 - box.x - 12}l3,-4l6,8l6,-8l6,8l3,-4H${right - box.x}`;
  });
  ticks.push(...writeTicks(times.filter((time) => time !== 0)));
  pen.figure(`${id}.axis`, 'axis', box, `M0,0${line.join('')}${ticks.join('')}`);
}
