import { expect, it } from 'vitest';
import type { Toleration } from '../../../api/types.gen.ts';
import { widestTolerations } from './widest-tolerations.ts';

const a = { key: 'a' };
const b = { key: 'b' };
const explicitA = { key: 'a', operator: 'Equal' };
const everything = { operator: 'Exists' };
const lasting = (tolerationSeconds: number) => ({ ...a, effect: 'NoExecute', tolerationSeconds });

it.each<[string, Toleration[], Toleration[]]>([
  ['the first of two copies', [a, b, a], [a, b]],
  ['the last of two spellings', [a, b, explicitA], [b, explicitA]],
  ['only one that tolerates everything', [a, everything, b], [everything]],
  ['the longest', [lasting(1), lasting(3), lasting(2)], [lasting(3)]],
])('widestTolerations keeps %s', (_, given, kept) => {
  expect(widestTolerations(given)).toEqual(kept);
});
