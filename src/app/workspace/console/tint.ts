/** Colours labels in the console's output with the hue that they have elsewhere on the page. */
import { hueOf } from '../../../scene/text.ts';
import type { PodView } from '../../../worker/protocol.ts';

const PAIR = /[A-Za-z0-9][\w./-]*=[\w.-]+/g;

/**
 * The first palette index of the label hues. Using the palette lets old output follow the theme.
 */
const HUES_FROM = 16;

/** Colours the `key=value` pairs that are Pod labels. The text itself is unchanged. */
export function tintLabels(text: string, pods: Iterable<PodView>): string {
  if (!text.includes('=')) return text;
  const known = new Set<string>();
  for (const { labels } of pods) {
    for (const [key, value] of Object.entries(labels)) {
      if (!key.endsWith('-hash')) known.add(`${key}=${value}`);
    }
  }
  return text.replaceAll(PAIR, (pair) => {
    if (!known.has(pair)) return pair;
    const [key, value] = pair.split('=') as [string, string];
    return `\x1b[38;5;${HUES_FROM + hueOf(key, value)}m${pair}\x1b[39m`;
  });
}
