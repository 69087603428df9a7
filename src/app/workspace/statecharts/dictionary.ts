/** Looks up the names and explanations of charts, states and events. */
import type { Language } from '../../../lib/languages.ts';
import { type Entry, messages as english } from '../../locales/en/charts.ts';
import { byLanguage } from '../../locales/fallback.ts';

export const chartMessages = byLanguage(
  english,
  import.meta.glob('../../locales/*/charts.ts', { eager: true }),
);

export interface Explained {
  readonly name: string;
  readonly about: string;
}

export interface ChartDictionary extends Explained {
  readonly instances: string;
  state(id: string): Explained;
  event(event: string, to: string): Explained;
}

export function dictionaryOf(chart: string, language: Language): ChartDictionary {
  const words = chartMessages[language].charts[chart];
  const explain = (id: string, entry: Entry | undefined): Explained => ({
    name: entry?.[0] ?? id,
    about: entry?.[1] ?? '',
  });
  return {
    ...explain(chart, words?.chart),
    instances: words?.instances ?? '',
    state: (id) => explain(id, words?.states[id]),
    event: (event, to) => explain(event, words?.events[`${event} → ${to}`] ?? words?.events[event]),
  };
}
