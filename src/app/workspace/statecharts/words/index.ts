/** Looks up the names and explanations of charts, states and events. */
import { clientWords } from './client.ts';
import { controlPlaneWords } from './control-plane.ts';
import type { Entry, WordsByChart } from './definition.ts';
import { networkWords } from './network.ts';
import { nodeWords } from './node.ts';

export const wordsByChart: WordsByChart = {
  ...controlPlaneWords,
  ...clientWords,
  ...nodeWords,
  ...networkWords,
};

export interface Explained {
  readonly name: string;
  readonly about: string;
}

export interface ChartDictionary extends Explained {
  readonly instances: string;
  state(id: string): Explained;
  event(event: string, to: string): Explained;
}

export function dictionaryOf(chart: string, language: string): ChartDictionary {
  const words = wordsByChart[chart];
  const isChinese = language === 'zh';
  const explain = (id: string, entry: Entry | undefined): Explained => ({
    name: entry?.[isChinese ? 2 : 0] ?? id,
    about: entry?.[isChinese ? 3 : 1] ?? '',
  });
  return {
    ...explain(chart, words?.chart),
    instances: words?.instances[isChinese ? 1 : 0] ?? '',
    state: (id) => explain(id, words?.states[id]),
    event: (event, to) => explain(event, words?.events[`${event} → ${to}`] ?? words?.events[event]),
  };
}
