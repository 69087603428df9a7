/** Arranges a comparison's rows. Rows with the same holders share their cards. */
import type { Pod } from '../../../../api/types.gen.ts';
import { box, column, grid, type Items, row, space, text } from '../../../../lib/picture/items.ts';
import type { Arrangement, Frame, Group, Item } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/compare.ts';
import type { FormContext } from '../../form.ts';
import { idOf, partOf, podState } from '../../object-items.ts';
import { barOf, captionOf, type Cell, headingOf, signBetween, valueOf } from './cells.ts';
import type { Holder } from './holders.ts';

export interface Options {
  /** Whether a row's cards are side by side, or one above the other. */
  readonly direction: 'across' | 'down';
  /** The number of columns that the blocks of rows fill. */
  readonly columns: number;
  /** The most characters in a value. */
  readonly length: number;
}

type Row = readonly Cell[];

const lineHeight = 19;
const gap = 6;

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

export function arrange(rows: readonly Row[], context: FormContext, options: Options): Arrangement {
  const ids = new Set<string>();
  const blocks = blocksOf(rows).map((block, index) => {
    const drawing = new BlockDrawing(block, `block-${index}`, context, options, ids);
    if (new Set(block.flat().map(({ holder }) => holder.id)).size === 1) return drawing.oneCard();
    return options.direction === 'across' ? drawing.across() : drawing.down();
  });
  return {
    root: grid(Math.min(options.columns, blocks.length) || 1, blocks, { gap: [24, 10] }),
    links: [],
  };
}

class BlockDrawing {
  private readonly rows: readonly Row[];
  private readonly id: string;
  private readonly context: FormContext;
  private readonly options: Options;
  /** The ids of the picture's cards so far. */
  private readonly ids: Set<string>;
  private readonly holders: readonly Holder[];

  constructor(
    rows: readonly Row[],
    id: string,
    context: FormContext,
    options: Options,
    ids: Set<string>,
  ) {
    this.ids = ids;
    this.rows = rows;
    this.id = id;
    this.context = context;
    this.options = options;
    this.holders = (rows[0] ?? []).map(({ holder }) => holder);
  }

  /** The values of one holder: side by side, or as bars that start on one line. */
  oneCard(): Group {
    const { length, direction } = this.options;
    const isList = direction === 'down' || this.context.fields.has('bars');
    const hasSigns = this.rows.some((cells) => cells.some((_, i) => this.signBefore(cells, i)));
    const listed = (cells: Row): Item[] =>
      cells.flatMap((cell, index) => {
        const sign = this.signBefore(cells, index);
        return [
          ...(hasSigns ? [sign ? { ...sign, style: 'focus' as const } : space()] : []),
          captionOf(cell, length),
          valueOf(cell, length),
          barOf(cell, length * 5) ?? space(),
        ];
      });
    const lines = this.rows.map((cells) =>
      row(
        cells.flatMap((cell, index) => [
          index > 0 && (this.signBefore(cells, index) ?? space()),
          this.stack(cell),
        ]),
        { gap: 14 },
      ),
    );
    const width = hasSigns ? 4 : 3;
    const separator = Array.from({ length: width }, () => space({ height: 4 }));
    const items = this.rows.flatMap((cells, i) => [...(i > 0 ? separator : []), ...listed(cells)]);
    const content = isList ? [grid(width, items, { gap: [8, 2], align: 'start' })] : lines;
    return this.card(0, content, 0, direction === 'down');
  }

  /** A card for each holder. Every line has one height in all cards, so that the signs lie between their values. */
  across(): Group {
    const headings = this.holders.map((holder) => this.heading(holder).items.length);
    const headHeight = Math.max(...headings) * (lineHeight + 1);
    const heights = this.rows.map((cells) => Math.max(...cells.map((cell) => this.heightOf(cell))));
    const lines = (draw: (cells: Row) => Items): Group[] =>
      this.rows.map((cells, i) => column(draw(cells), { minHeight: heights[i] }));
    const parts = this.holders.flatMap((_, index) => [
      index > 0 &&
        column(
          [space({ height: headHeight }), ...lines((cells) => [this.signBefore(cells, index)])],
          { gap, minWidth: 30 },
        ),
      this.card(
        index,
        lines((cells) => [cells[index] && this.stack(cells[index])]),
        headHeight,
      ),
    ]);
    return row(parts, { gap: 8 });
  }

  /** The cards one above the other. The signs between them are in the order of the rows. */
  down(): Group {
    const { length } = this.options;
    const parts = this.holders.flatMap((_, index) => {
      const signs = this.rows.map((cells) => this.signBefore(cells, index));
      const cells = this.rows.flatMap((each) => each[index] ?? []);
      const isInline = cells.length === 1 || (cells.length === 2 && length <= 14);
      const inline = (cell: Cell): Group =>
        row([
          captionOf(cell, length),
          valueOf(cell, length),
          cells.length === 1 && barOf(cell, length * 4),
        ]);
      const values = row(
        cells.map((cell) => (isInline ? inline(cell) : this.stack(cell))),
        { gap: 14 },
      );
      return [
        signs.some((sign) => sign) &&
          row(
            signs.map((sign) => (sign ? { ...sign, style: 'focus' } : space({ width: 17 }))),
            { gap: length * 5 },
          ),
        this.card(index, [values], 0, true),
      ];
    });
    return column(parts, { gap: 4 });
  }

  private signBefore(cells: Row, index: number) {
    const [a, b] = [cells[index - 1], cells[index]];
    return a && b && signBetween(a, b, this.context);
  }

  private stack(cell: Cell): Group {
    const { length } = this.options;
    return column([captionOf(cell, length), valueOf(cell, length), barOf(cell, length * 5)], {
      gap: 2,
      keepsSize: true,
    });
  }

  private heightOf(cell: Cell): number {
    const value = valueOf(cell, this.options.length);
    const hasTwoLines = value.type === 'group' && value.columns === 1;
    return lineHeight + 26 + (hasTwoLines ? lineHeight : 0) + (cell.share === undefined ? 0 : 10);
  }

  private stateOf({ object, in: place }: Holder) {
    return object?.kind === 'Pod' && place !== 'before'
      ? podState(object as Pod, this.context)
      : undefined;
  }

  private heading(holder: Holder): Group {
    const { outline } = holder;
    const state = this.stateOf(holder);
    const { length, direction } = this.options;
    return column(
      [
        ...headingOf(holder, length, direction === 'across' && length <= 14),
        state && state.tone !== 'ready' && state.word,
        outline && text('caption', say('missing')),
      ],
      { gap: 0 },
    );
  }

  private card(index: number, items: Items, headHeight = 0, isFlat = false): Group {
    const holder = this.holders[index] as Holder;
    const { object, machine, outline } = holder;
    // A holder's first card has its usual id, so that an object takes the place of its outline.
    const usual = object ? partOf(object, this.context).id : outline && idOf(outline);
    const id = usual === undefined || this.ids.has(usual) ? `${this.id}-${index}` : usual;
    this.ids.add(id);
    const heading = this.heading(holder);
    // A narrow card has room for two parts of its heading on one line.
    const perLine = this.options.length > 14 ? heading.items.length : 2;
    const lines = [heading.items.slice(0, perLine), heading.items.slice(perLine)];
    const head = isFlat
      ? column(
          lines.map((line) => line.length > 0 && row(line)),
          { gap: 0 },
        )
      : { ...heading, minHeight: headHeight };
    const name = object?.metadata.name ?? machine;
    return box(frameOf(holder), [head, ...items], {
      id,
      key: object?.metadata.uid ?? (machine && `machine/${machine}`),
      names: name === undefined ? [] : [name],
      tone: this.stateOf(holder)?.tone,
      gap: isFlat ? 1 : gap,
      padding: [this.options.length > 16 ? 14 : 8, isFlat ? 4 : 8],
    });
  }
}

function frameOf({ object, machine, container, outline, in: place }: Holder): Frame {
  if (outline) return 'outline';
  if (object?.kind === 'Pod' || container) return 'pod';
  const isMachine = machine !== undefined || object?.kind === 'Node';
  return isMachine && (place ?? 'vm') === 'vm' ? 'machine' : 'card';
}
