/** Draws one label of a Pod. */
import type { Pod } from '../../../../api/types.gen.ts';
import { column, row, text } from '../../../../lib/picture/items.ts';
import type { Group, Text } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/labels.ts';
import type { History } from '../../object-histories.ts';
import { labelPair, shortLabel } from '../../object-items.ts';

const valueIn = ({ metadata: { labels = {} } }: Pod, key: string): string | undefined =>
  Object.hasOwn(labels, key) ? labels[key] : undefined;

export const isLabelChanged = ({ object, first = object }: History<Pod>, key: string): boolean =>
  valueIn(first, key) !== valueIn(object, key);

/** Returns the label or its absence, below the value that it had before the moment `relabelled`. */
export function labelItem(pod: History<Pod>, key: string, sign?: Text): Group {
  const [now, before] = [valueIn(pod.object, key), valueIn(pod.first ?? pod.object, key)];
  const part = {
    field: { path: `metadata.labels.${key}` },
    addedIn: now === before ? undefined : 'relabelled',
  };
  const label =
    now === undefined
      ? text('caption', say('absent', shortLabel(key, 24)), part)
      : labelPair(key, now, part);
  return column(
    [
      before !== undefined && before !== now && labelPair(key, before, { removedIn: 'relabelled' }),
      row([label, sign], { gap: 4, minHeight: 22 }),
    ],
    { gap: 0 },
  );
}
