/** Values side by side, each in the thing that holds it. */
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/compare.ts';
import type { Form } from '../../form.ts';
import { arrange } from './arrange.ts';
import { type Cell, cellsOf, drawnText } from './cells.ts';
import { readComparison } from './readings.ts';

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
    return {
      ...arrange(rows, context),
      moments: momentsOf(rows.flat()),
    };
  },
};
