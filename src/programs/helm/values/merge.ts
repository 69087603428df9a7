/** Merges one map of values into another, by a table of rules. */
import { type Value, deeper, getKey, isMap, setKey } from '../../../lib/go-template/value.ts';
import { goPlain, goQuote } from '../../../lib/go/text.ts';
import type { Warn } from '../chart/chart.ts';
import { type Values, jsonOf } from './values.ts';

export interface MergeContext {
  readonly warn: Warn;
  /** The dotted path that warnings show. */
  readonly path?: string;
  readonly depth?: number;
}

/** One key of a merge, with the target's value and the source's. */
interface MergeEntry extends MergeContext {
  readonly key: string;
  readonly own: Value;
  readonly offered: Value;
}

type Sort = 'absent' | 'null' | 'map' | 'other';

/** Returns the target's new value, or undefined to remove the key. */
type MergeRule = (entry: MergeEntry) => Value;

/** Rules by the sort of the target's value, then the source's. Without one, the target's stays. */
export type MergeRules = { readonly [Own in Sort]?: { readonly [Offered in Sort]?: MergeRule } };

function sortOf(value: Value): Sort {
  if (value === undefined) return 'absent';
  return value === null ? 'null' : isMap(value) ? 'map' : 'other';
}

/** Changes `target`, and returns it. */
export function merge(
  rules: MergeRules,
  target: Values,
  source: Values,
  { warn, path, depth = 0 }: MergeContext,
): Values {
  for (const [key, offered] of Object.entries(source)) {
    const own = getKey(target, key);
    const rule = rules[sortOf(own)]?.[sortOf(offered)];
    if (rule === undefined) continue;
    const keyPath = path ? `${path}.${key}` : key;
    const result = rule({ key, own, offered, warn, path: keyPath, depth: deeper(depth) });
    if (result === undefined) delete target[key];
    else setKey(target, key, result);
  }
  return target;
}

export const infoLine = (text: string): string => `level=INFO msg=${goQuote(text)}`;
export const showValue = (value: Value): string => goPlain(jsonOf(value));

export const take: MergeRule = ({ offered }) => offered;
export const remove: MergeRule = () => undefined;

export const keepAndWarn =
  (describe: (entry: MergeEntry) => string): MergeRule =>
  (entry) => {
    entry.warn(infoLine(describe(entry)));
    return entry.own;
  };

export const mergeNested = (rules: MergeRules, entry: MergeEntry): Values =>
  merge(rules, entry.own as Values, entry.offered as Values, entry);

/** The target wins, and maps are merged. A null is a value like any other. */
export const keepingNulls: MergeRules = {
  absent: { null: take, map: take, other: take },
  map: {
    map: (entry) => mergeNested(keepingNulls, entry),
    other: keepAndWarn(
      ({ path, offered }) =>
        `warning: destination for ${path} is a table. Ignoring non-table value (${showValue(offered)})`,
    ),
  },
  other: {
    map: keepAndWarn(
      ({ path, offered }) =>
        `warning: cannot overwrite table with non table for ${path} (${showValue(offered)})`,
    ),
  },
};

/** Like `keepingNulls`, but a null in the target deletes the source's value. */
export const deletingNulls: MergeRules = {
  ...keepingNulls,
  null: { map: remove, other: remove },
  map: { ...keepingNulls.map, map: (entry) => mergeNested(deletingNulls, entry) },
};
