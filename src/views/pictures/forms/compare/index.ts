/** Values side by side, each in the thing that holds it. */
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/compare.ts';
import type { Form } from '../../form.ts';
import { arrange, type Options } from './arrange.ts';
import { type Cell, cellsOf, drawnText } from './cells.ts';
import { readComparison } from './readings.ts';

const choices: readonly Options[] = [
  { direction: 'across', columns: 1, length: 34 },
  { direction: 'across', columns: 2, length: 24 },
  { direction: 'across', columns: 1, length: 22 },
  { direction: 'down', columns: 1, length: 26 },
  { direction: 'across', columns: 1, length: 14 },
  { direction: 'down', columns: 1, length: 16 },
  { direction: 'down', columns: 2, length: 14 },
  { direction: 'down', columns: 1, length: 14 },
];

/** Lists of bars are high, so they are tried side by side first. */
const barChoices: readonly Options[] = [
  { direction: 'across', columns: 2, length: 24 },
  { direction: 'across', columns: 2, length: 16 },
];

/** Returns a moment for each column in which a value changed. */
function momentsOf(cells: readonly Cell[]): Moment[] {
  const moments = cells.flatMap((cell) => {
    const { moment: id, earlier } = cell;
    if (id === undefined || earlier === undefined) return [];
    const sentence = say('changed', drawnText(earlier, 40), drawnText(cell, 40));
    return { id, at: earlier.changedAt, sentence };
  });
  return moments.filter(({ id }, index) => moments.findIndex((each) => each.id === id) === index);
}

export const compare: Form = {
  title: say('title'),
  // Only a lesson knows what to compare.
  appliesTo: () => false,
  async draw(context) {
    const readings = context.comparison ? await readComparison(context.comparison) : [];
    const all = readings.map((each) => cellsOf(each, context));
    const open = all.filter((cells) => cells.some(({ isHidden }) => !isHidden));
    const rows = open.length > 0 ? open : all;
    const hasBars =
      context.fields.has('bars') && rows.flat().every((cell) => drawnText(cell, 40).length <= 16);
    return {
      arrangements: [...(hasBars ? barChoices : []), ...choices].map((options) =>
        arrange(rows, context, options),
      ),
      moments: momentsOf(rows.flat()),
    };
  },
};
