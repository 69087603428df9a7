import { flagsOf, hasStandIn } from '../../../scene/text.ts';
import { nameOf, termOf } from '../actions/subject.ts';
import { world } from '../../state/world.svelte.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { cpuSigns } from './cpu-signs.svelte.ts';
import { fleetView } from './lazy-fleet.svelte.ts';

/** Returns the tooltip for an object. */
export function hintFor(key: string | undefined): { text: string; meaning: string } | undefined {
  if (key === undefined) return undefined;
  if (key.startsWith('machine/')) return fleetView.module?.hintFor(key);
  const pod = world.model.pods.get(key);
  if (pod === undefined) {
    const { metrics = [] } = world.model.cards.get(key) ?? {};
    const lines = metrics.map((metric) => `${i18n.current.loadAndTarget}  ${metric}`);
    return {
      text: [nameOf(key, world.model), ...lines].join('\n'),
      meaning: i18n.meaning(termOf(key, world.model)),
    };
  }
  const labels = flagsOf(pod.labels).map(({ text }) => text);
  const sign = hasStandIn(pod) ? `  ${i18n.current.standIn}` : '';
  const facts = `${pod.ready}  ${pod.status}  ${pod.ip ?? ''}${sign}`;
  return {
    text: [pod.name, facts, cpuSigns().get(key), labels.join('  ')].filter(Boolean).join('\n'),
    meaning: '',
  };
}
