/** Draws the stages of a rollout, as stacks of Pods or as a table of counts. */
import { column, foldable, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Text } from '../../../../lib/picture/picture.ts';
import { textSize } from '../../../../lib/picture/text-size.ts';
import { say } from '../../../../lib/picture/words/replicas.ts';
import type { Rollout } from './rollout.ts';
import { areDistinct, imageOf, revisionOf, tagOf } from './versions.ts';

const maxStages = 9;
const tallestStack = 5;

export function rolloutChart({ tallies, stages, fewestReady }: Rollout, container: number): Group {
  const hasTags = areDistinct(tallies, container);
  const labels = tallies.map((tally) =>
    hasTags ? tagOf(imageOf(tally, container)) : `#${revisionOf(tally.holder.object)}`,
  );
  const chips = tallies.map((tally, index) =>
    text('pair', labels[index] ?? '', { names: hasTags ? [imageOf(tally, container)] : undefined }),
  );
  const chipWidth = Math.max(...labels.map((label) => textSize('pair', label).width));
  const shown =
    stages.length > maxStages
      ? [...stages.slice(0, maxStages - 3), undefined, ...stages.slice(-2)]
      : stages;
  const stackOf = (stage: readonly number[]): Text[] =>
    chips.flatMap((chip, index) => Array.from({ length: stage[index] ?? 0 }, () => chip)).reverse();
  const isLow = stages.every((stage) => stage.reduce((sum, count) => sum + count) <= tallestStack);
  const stacks = row(
    shown.flatMap((stage, index) => {
      const pods = stage ? stackOf(stage) : [text('caption', '…')];
      const stack = column(
        pods.length > 0 ? pods : [text('caption', say('noPods'), { tone: 'failed' })],
        { gap: 2, verticalAlign: 'end' },
      );
      return [index > 0 && text('caption', '→'), stack];
    }),
    { gap: 4 },
  );
  const table = column(
    chips.map((chip, index) =>
      row([
        column([chip], { minWidth: chipWidth }),
        ...shown.map((stage) =>
          column([text('value', String(stage?.[index] ?? '…'))], { minWidth: 26 }),
        ),
      ]),
    ),
    { gap: 2 },
  );
  const body = isLow ? foldable('high', stacks, table) : table;
  const title = text('title', say('overTime'), { names: ['rolling-update'] });
  const fewest = text('caption', say('fewestReady', fewestReady), {
    tone: fewestReady > 0 ? 'ready' : 'failed',
  });
  return column([row([title, fewest], { gap: 'wide' }), body], {
    id: 'rollout',
    frame: 'area',
    padding: 'slim',
    gap: 2,
    badge: 'rolled',
    addedIn: 'rolled',
  });
}
