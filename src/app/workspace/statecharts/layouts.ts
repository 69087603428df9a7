/** Keeps each chart's layout, since its data is replaced several times a second. */
import type { ChartShape } from '../../../worker/protocol.ts';
import { type ChartLayout, layOutChart } from './layout.ts';
import { chartMessages, dictionaryOf } from './dictionary.ts';
import type { Language } from '../../../lib/languages.ts';

const layouts = new Map<string, ChartLayout>();

export function layoutOf(
  shape: ChartShape,
  language: Language,
  isWide: boolean,
  isLow = false,
): ChartLayout {
  const key = `${shape.id} ${language} ${isWide} ${isLow}`;
  const words = dictionaryOf(shape.id, language);
  const { anyState } = chartMessages[language];
  const layout =
    layouts.get(key) ??
    layOutChart(
      shape,
      ({ from, to, events: [first = '', ...more] }) =>
        `${from === '*' ? anyState : ''}${words.event(first, to).name}${more.length > 0 ? ', …' : ''}`,
      isWide,
      isLow,
    );
  layouts.set(key, layout);
  return layout;
}
