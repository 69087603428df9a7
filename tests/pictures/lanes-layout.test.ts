import { describe, expect, test } from 'vitest';
import { messages as en } from '../../src/app/locales/en/picture-words.ts';
import { messages as zh } from '../../src/app/locales/zh/picture-words.ts';
import { flawsOf } from '../../src/lib/picture/flaws.ts';
import { timeAtPoint } from '../../src/lib/picture/lanes/choose-time.ts';
import { placeOf, timeAt, timeAxisOf } from '../../src/lib/picture/lanes/time-axis.ts';
import { layOutPicture } from '../../src/lib/picture/layout.ts';
import { pictureRooms } from '../../src/lib/picture/rooms.ts';
import type { PictureLayout, Shape } from '../../src/lib/picture/shapes.ts';
import { textFormOf } from '../../src/lib/picture/text-form.ts';
import { pictureOfRuns, randomLanes, shutdown } from './sample-lanes.ts';

const rooms = [...Object.values(pictureRooms), { width: 1240, height: 480 }];

const figuresOf = ({ shapes }: PictureLayout, figure: string): Shape[] =>
  shapes.filter((shape) => shape.type === 'figure' && shape.figure === figure);
const textsOf = ({ shapes }: PictureLayout): string[] =>
  shapes.flatMap((shape) => (shape.type === 'text' ? shape.text : []));

describe.each(rooms)('lanes in $width px', (room) => {
  test('random lanes stay in the room, no label covers another, and no failure is hidden', () => {
    for (let seed = 1; seed <= 30; seed++) {
      const { picture, runs } = randomLanes(seed);
      const layout = layOutPicture(picture, room, seed % 2 === 0 ? en : zh);
      expect(flawsOf(picture, layout), `seed ${seed}`).toEqual([]);
      expect(layout.width * layout.scale).toBeGreaterThan(room.width * 0.95);
      const [times] = layout.shapes.filter((shape) => shape.type === 'times');
      const crosses = figuresOf(layout, 'failure');
      for (const { lanes, zero } of runs)
        for (const { at } of lanes
          .flatMap(({ signs }) => signs)
          .filter(({ shape }) => shape === 'failure')) {
          const x = placeOf(times?.axis ?? [], at - zero);
          expect(
            crosses.some((cross) => Math.abs(cross.x + 5 - x) < 10),
            `seed ${seed}`,
          ).toBe(true);
        }
    }
  });

  test('a race of 0.3 s and a wait of 5 minutes are both readable', () => {
    const layout = layOutPicture(pictureOfRuns([shutdown(0)]), room, en);
    expect(figuresOf(layout, 'gap')[0]?.width).toBeGreaterThan(15);
    expect(textsOf(layout)).toEqual(expect.arrayContaining(['0.3 s · old rules', '+5 min']));
  });

  test('two runs are aligned at their zero', () => {
    const picture = pictureOfRuns([shutdown(0, 'without preStop'), shutdown(5000, 'with preStop')]);
    const layout = layOutPicture(picture, room, en);
    const xOf = (id: string) => layout.shapes.find((shape) => shape.id === id)?.x;
    expect(flawsOf(picture, layout)).toEqual([]);
    expect(xOf('pod@1.bar1')).toBe(xOf('pod.bar1') ?? NaN);
  });
});

test('minor lanes are counted when the height is short', () => {
  const run = shutdown(0);
  const minor = Array.from({ length: 20 }, (_, index) => ({
    id: `minor-${index}`,
    name: `minor-${index}`,
    bars: [],
    signs: [],
    isMinor: true,
  }));
  const picture = pictureOfRuns([{ ...run, lanes: [...run.lanes, ...minor] }]);
  const layout = layOutPicture(picture, pictureRooms.phone, en);
  const drawn = textsOf(layout).filter((text) => text.startsWith('minor-')).length;
  expect(layout.fits).toBe(true);
  expect(textsOf(layout)).toContain(`+${20 - drawn} more`);
});

test('a place on the axis gives its time back, also in a fold', () => {
  const axis = timeAxisOf([shutdown(0)], 100, 900);
  for (const time of [-200_000, 0, 150, 2000])
    expect(timeAt(axis, placeOf(axis, time))).toBeCloseTo(time);
});

test('a point on a sign chooses its time, and a point on the names or on another run none', () => {
  const run = shutdown(5000);
  const { shapes } = layOutPicture(pictureOfRuns([run]), pictureRooms.full, en);
  const { x = 0, y = 0 } = shapes.find(({ id }) => id === 'pod.sign0') ?? {};
  expect(timeAtPoint(shapes, x + 9, y)).toBe(run.zero + 5000);
  expect(timeAtPoint(shapes, x + 25, y)).toBeGreaterThan(run.zero + 5000);
  expect(timeAtPoint(shapes, 50, y)).toBeUndefined();
  const other = layOutPicture(
    pictureOfRuns([{ ...run, isSeekable: false }]),
    pictureRooms.full,
    en,
  );
  expect(timeAtPoint(other.shapes, x + 9, y)).toBeUndefined();
});

test('the text form says what happened in each lane, with the times to go to', () => {
  const run = shutdown(0);
  const lines = textFormOf(pictureOfRuns([run]), en);
  expect(lines).toContainEqual({ depth: 1, text: '0 to 0.3 s: 0.3 s · old rules', at: run.zero });
  expect(lines.map(({ text }) => text)).toContain('0.1 s to 0.2 s: failed');
  const other = textFormOf(pictureOfRuns([{ ...run, isSeekable: false }]), en);
  expect(other.filter(({ at }) => at !== undefined)).toEqual([]);
});
