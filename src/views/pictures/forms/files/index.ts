/** Files on machines and in containers, with the services and settings that read them. */
import { say } from '../../../../lib/picture/words/files.ts';
import type { Form } from '../../form.ts';
import { arrange, copiesIn, type Shape } from './arrange.ts';
import { placesOf } from './places.ts';
import { type Density, Sheet } from './sheet.ts';

const least = { isNarrow: true, isLeast: true } as const;
const densities: readonly Density[] = [
  { lineLength: 58, maxLines: 8, maxEntries: 14, maxRows: 12, isNarrow: false },
  { lineLength: 40, maxLines: 6, maxEntries: 8, maxRows: 12, isNarrow: false },
  { lineLength: 30, maxLines: 4, maxEntries: 6, maxRows: 12, isNarrow: true },
  { lineLength: 22, maxLines: 3, maxEntries: 5, maxRows: 6, ...least },
  { lineLength: 20, maxLines: 2, maxEntries: 5, maxRows: 3, ...least, hidesOldValues: true },
  { lineLength: 16, maxLines: 2, maxEntries: 2, maxRows: 1, ...least, hidesOldValues: true },
];

const shapes: readonly Shape[] = [
  { isRow: true, isWide: false },
  { isRow: true, isWide: true },
  { isRow: false, isWide: true },
  { isRow: false, isWide: false },
];

export const files: Form = {
  title: say('title'),
  // Only a lesson says which files matter.
  appliesTo: () => false,
  async draw(context) {
    const places = await placesOf(context);
    const isSingle =
      places.length === 1 && context.objects.length === 0 && !context.fields.has('mirror-pods');
    // Only places that are side by side have an arrow to a copy.
    const hasCopies = copiesIn(places).length > 0;
    const sheets = densities.flatMap((density) =>
      shapes
        .filter(({ isRow }) => isRow || !(isSingle || (hasCopies && !density.isLeast)))
        .map((shape) => {
          const sheet = new Sheet(context, density);
          return { arrangement: arrange(sheet, places, shape), moments: sheet.moments };
        }),
    );
    return {
      arrangements: sheets.map(({ arrangement }) => arrangement),
      moments: sheets[0]?.moments ?? [],
    };
  },
};
