/**
 * Combines user values with the defaults of a chart. The rules are those of helm/helm
 * pkg/chart/common/util/coalesce.go.
 */
import {
  type Value,
  deepCopy,
  getKey,
  isMap,
  setKey,
  typeNameOf,
} from '../../../lib/go-template/value.ts';
import { goQuote } from '../../../lib/go/text.ts';
import { type Chart, ChartError, type Warn } from '../chart/chart.ts';
import {
  type MergeContext,
  type MergeRules,
  deletingNulls,
  infoLine,
  keepAndWarn,
  keepingNulls,
  merge,
  mergeNested,
  remove,
  showValue,
  take,
} from './merge.ts';
import type { Values } from './values.ts';

const skipNonMap = keepAndWarn(({ path }) => `warning: skipped value for ${path}: Not a table.`);

/** The rules for the top level of a chart's defaults, while more values may still be laid over them. */
const provisionalDefaults: MergeRules = {
  ...keepingNulls,
  map: { ...keepingNulls.map, other: skipNonMap },
  other: {},
};

/** Returns the rules for the top level of a chart's defaults, under the user's values. */
const finalDefaults = ({ subcharts }: Chart): MergeRules => ({
  absent: { map: ({ offered }) => withoutNulls(offered), other: take },
  null: { null: remove, map: remove, other: remove },
  map: {
    // A subchart's nulls must still meet its own defaults.
    map: (entry) =>
      subcharts.some(({ metadata }) => metadata.name === entry.key)
        ? mergeNested(keepingNulls, entry)
        : mergeNested(deletingNulls, { ...entry, offered: withoutNulls(entry.offered) }),
    other: skipNonMap,
  },
});

const keepMap = keepAndWarn(({ key }) => `key ${key} is table. Skipping`);
const keepNonMap = keepAndWarn(
  ({ key }) => `Conflict: cannot merge map onto non-map for ${goQuote(key)}. Skipping.`,
);

/**
 * The rules for a subchart's `global`, where the parent's wins. As in Helm, the copies are shallow:
 * a subchart's changes to deeper maps show in its parent and its siblings.
 */
const inheritedGlobals: MergeRules = {
  absent: { null: take, map: ({ offered }) => ({ ...(offered as Values) }), other: take },
  null: { map: keepNonMap, other: take },
  other: { null: take, map: keepNonMap, other: take },
  map: {
    null: keepMap,
    map: (entry) =>
      merge(keepingNulls, { ...(entry.offered as Values) }, entry.own as Values, entry),
    other: keepMap,
  },
};

/** Returns the values that a chart's templates see. They share nothing with the arguments. */
export const coalesceValues = (chart: Chart, values: Values, warn: Warn): Values =>
  fillTree(chart, deepCopy(values), finalDefaults, { warn, path: chart.metadata.name });

/** Returns the defaults of a chart over those of its subcharts, with all their nulls. */
export const combinedDefaults = (chart: Chart, warn: Warn): Values =>
  fillTree(chart, {}, () => provisionalDefaults, { warn, path: chart.metadata.name });

/** Fills the gaps in `target` from `source`, and returns `target`. */
export const coalesceTables = (target: Values, source: Values, warn: Warn): Values =>
  merge(deletingNulls, target, source, { warn });

function fillTree(
  chart: Chart,
  values: Values,
  rulesOf: (chart: Chart) => MergeRules,
  context: MergeContext,
): Values {
  const { warn, path } = context;
  merge(rulesOf(chart), values, deepCopy(chart.values), context);
  for (const subchart of chart.subcharts) {
    const { name } = subchart.metadata;
    const section = sectionOf(values, name);
    const { global: own = {} } = section;
    const { global: inherited = {} } = values;
    if (isMap(own) && isMap(inherited))
      section['global'] = merge(inheritedGlobals, own, inherited, context);
    else {
      const side = isMap(own) ? 'source' : 'destination';
      warn(infoLine(`warning: skipping globals because ${side} global is not a table.`));
    }
    fillTree(subchart, section, rulesOf, { warn, path: `${path}.${name}` });
  }
  return values;
}

/** Returns the map under a subchart's name, which it adds if there is none. */
function sectionOf(values: Values, name: string): Values {
  if (getKey(values, name) === undefined) setKey(values, name, {});
  const section = getKey(values, name);
  if (isMap(section)) return section;
  // Helm formats the value with Go's verb for booleans.
  const typed = section === null ? '<nil>' : `${typeNameOf(section)}=${showValue(section)}`;
  const shown = typeof section === 'boolean' ? section : `%!t(${typed})`;
  throw new ChartError(`type mismatch on ${name}: ${shown}`);
}

function withoutNulls(value: Value): Value {
  if (!isMap(value)) return value;
  const entries = Object.entries(value).filter(([, item]) => item !== null);
  return Object.fromEntries(entries.map(([key, item]) => [key, withoutNulls(item)]));
}
