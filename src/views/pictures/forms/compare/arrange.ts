/** Arranges a comparison's rows. Rows with the same holders share their cards. */
import type { Pod } from '../../../../api/types.gen.ts';
import {
  box,
  column,
  type GroupOptions,
  grid,
  type Items,
  row,
  space,
  text,
} from '../../../../lib/picture/items.ts';
import type { Arrangement, Frame, Group, Item } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/compare.ts';
import type { FormContext } from '../../form.ts';
import { idOf, partOf, podState } from '../../object-items.ts';
import { barOf, captionOf, type Cell, headingOf, signBetween, valueOf } from './cells.ts';
import type { Holder } from './holders.ts';

type Row = readonly Cell[];

/** Between a card's values, and between the signs beside them. */
const gap = 7;

function holdersOf(cells: Row): string {
  const ids = cells.map(({ holder }) => holder.id);
  return (new Set(ids).size === 1 ? ids.slice(0, 1) : ids).join(' ');
}

function blocksOf(rows: readonly Row[]): Row[][] {
  const blocks = new Map<string, Row[]>();
  for (const cells of rows)
    blocks.set(holdersOf(cells), [...(blocks.get(holdersOf(cells)) ?? []), cells]);
  return [...blocks.values()];
}

export function arrange(rows: readonly Row[], context: FormContext): Arrangement {
  const ids = new Set<string>();

  /** A holder's first card has its usual id, so that an object takes the place of its outline. */
  function card(holder: Holder, items: Items): Group {
    const { object, outline } = holder;
    const usual = object ? partOf(object, context).id : outline && idOf(outline);
    const id = usual === undefined || ids.has(usual) ? `holder-${ids.size}` : usual;
    ids.add(id);
    return holderCard(holder, items, context, { id });
  }

  const signBefore = (cells: Row, index: number): Item => {
    const [a, b] = [cells[index - 1], cells[index]];
    return (a && b && signBetween(a, b, context)) ?? space();
  };

  /** The values of one holder: side by side, or as bars that start on one line. */
  function valuesOf(block: readonly Row[]): Item[] {
    const withSigns = (cells: Row): Items =>
      cells.flatMap((cell, index) => [index > 0 && signBefore(cells, index), stack(cell)]);
    if (!context.fields.has('bars'))
      return block.map((cells) => row(withSigns(cells), { gap: 'wide', wraps: 'whole' }));
    const lines = block.flatMap((cells, line) => [
      ...(line > 0 ? [space(), space(), space(), space()] : []),
      ...cells.flatMap((cell, index) => {
        const sign = signBefore(cells, index);
        return [sign.brief ?? sign, captionOf(cell), valueOf(cell), barOf(cell) ?? space()];
      }),
    ]);
    return [grid(4, lines, { align: 'start' })];
  }

  const blocks = blocksOf(rows).map((block) => {
    const holders = (block[0] ?? []).map(({ holder }) => holder);
    if (holders[0] && new Set(holders.map(({ id }) => id)).size === 1)
      return card(holders[0], valuesOf(block));
    const parts = holders.flatMap((holder, index) => [
      index > 0 && column([space(), ...block.map((cells) => signBefore(cells, index))], { gap }),
      card(
        holder,
        block.map((cells) => cells[index] && stack(cells[index])),
      ),
    ]);
    return row(parts, { linesUp: true, wraps: 'whole' });
  });
  // Lists of bars are high, so they are side by side.
  const columns = context.fields.has('bars') && blocks.length > 1 ? 2 : 1;
  return { root: grid(columns, blocks, { gap: 'wide', wraps: 'rows' }), links: [] };
}

const stack = (cell: Cell): Group =>
  column([captionOf(cell), valueOf(cell), barOf(cell)], { keepsSize: true, wraps: 'whole' });

function holderCard(
  holder: Holder,
  items: Items,
  context: FormContext,
  options: GroupOptions,
): Group {
  const { object, machine, outline } = holder;
  const state =
    object?.kind === 'Pod' && holder.in !== 'before' ? podState(object as Pod, context) : undefined;
  const heading = column(
    [
      ...headingOf(holder),
      state && state.tone !== 'ready' && state.word,
      outline && text('caption', say('missing')),
    ],
    { wraps: 'rows' },
  );
  const name = object?.metadata.name ?? machine;
  return box(frameOf(holder), [heading, ...items], {
    key: object?.metadata.uid ?? (machine && `machine/${machine}`),
    names: name === undefined ? [] : [name],
    tone: state?.tone,
    gap,
    ...options,
  });
}

function frameOf({ object, machine, container, outline, in: place }: Holder): Frame {
  if (outline) return 'outline';
  if (object?.kind === 'Pod' || container) return 'pod';
  const isMachine = machine !== undefined || object?.kind === 'Node';
  return isMachine && (place ?? 'vm') === 'vm' ? 'machine' : 'card';
}
