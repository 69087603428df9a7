import type { ConfigData, ConfigUse } from '../../../worker/protocol.ts';
import { messages } from './messages.ts';
import { messages as english } from '../../locales/en/diagram-config.ts';
import { translated } from '../../locales/i18n.svelte.ts';

/** Stands for a value that is not shown. */
export const HIDDEN = '••••••';

export const hasValue = ({ state }: ConfigUse): boolean =>
  state === 'current' || state === 'outdated';

/** Returns a sentence for each way in which a container has an old value. */
export function updateNotes({ consumers }: ConfigData): string[] {
  const old = consumers.flatMap(({ uses }) => uses).filter(({ state }) => state === 'outdated');
  return [...new Set(old.map(({ via }) => configMessages.current.updates[via]))];
}

export function describeConfig(data: ConfigData, now: number): string[] {
  const { kind, name, changedAt, entries, moreKeys, consumers, morePods } = data;
  const words = configMessages.current;
  const quoted = (value: string | undefined) => (value === undefined ? words.hidden : `"${value}"`);
  const ago = changedAt === undefined ? '' : messages.current.ago((now - changedAt) / 1000);
  return [
    `${kind} ${name}${ago && ` (${words.changed(ago)})`}`,
    ...entries.map(({ key, value }) => words.stored(key, quoted(value))),
    moreKeys > 0 ? words.moreKeys(moreKeys) : '',
    consumers.length === 0 ? words.unused : '',
    ...consumers.flatMap((pod) => [
      ...pod.uses.map((use) => {
        const state = words.states[use.state];
        return words.use(pod.name, use, hasValue(use) ? `${quoted(use.value)} (${state})` : state);
      }),
      pod.samePods > 0 ? words.samePods(pod.samePods) : '',
    ]),
    morePods > 0 ? messages.current.morePods(morePods) : '',
    ...updateNotes(data),
  ].filter(Boolean);
}

export const configMessages = translated(
  english,
  import.meta.glob('../../locales/*/diagram-config.ts', { eager: true }),
);
