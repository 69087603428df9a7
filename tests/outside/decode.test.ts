import { describe, expect, it } from 'vitest';
import { decode } from '../../src/api/decode.ts';
import { hasDefinition } from '../../src/api/schema.ts';
import type { Json, JsonObject } from '../../src/lib/json.ts';
import { dryRuns } from './recordings.ts';

// Decoding must not change the objects that a real API server stored.
describe('objects of a real API server', () => {
  const short = ([apiVersion, kind]: readonly [string, string]): string => {
    const [group = '', version = ''] = apiVersion.includes('/')
      ? apiVersion.split('/')
      : ['core', apiVersion];
    return `${group.split('.')[0] ?? ''}.${version}.${kind}`;
  };
  const accepted = dryRuns
    .filter(({ code, gvk, out }) => code < 300 && out !== undefined && hasDefinition(short(gvk)))
    // NetworkPolicy had a status in 1.25, and no longer has one.
    .filter(({ gvk }) => gvk[1] !== 'NetworkPolicy');
  it('the recording has more than 600 objects', () => expect(accepted.length).toBeGreaterThan(600));
  it.each(accepted.map((one, index) => [index, one.src, one] as const))('%i %s', (_, __, one) => {
    const { object, problems, fatal } = decode(short(one.gvk), one.out as JsonObject);
    expect(fatal).toBeUndefined();
    expect(problems).toEqual([]);
    expect(object).toEqual(withoutNullLists(one.out as JsonObject));
  });
});

/** Removes the null lists that Go writes and this decoder omits. */
function withoutNullLists(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(withoutNullLists);
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key, item]) => item !== null || /time/i.test(key))
      .map(([key, item]) => [key, withoutNullLists(item as Json)]),
  );
}
