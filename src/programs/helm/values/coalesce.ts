/** Combines user values with the defaults of a chart. Follows Helm's pkg/chart/common/util/coalesce.go. */
import {
  type Value,
  deepCopy,
  getKey,
  isMap,
  setKey,
  typeNameOf,
} from '../../../lib/go-template/value.ts';
import { goPlain, goQuote } from '../../../lib/go/text.ts';
import { type Chart, ChartError, type Warn } from '../chart/chart.ts';
import { type Values, jsonOf } from './values.ts';

interface Merging {
  readonly warn: Warn;
  /** Whether `null` is kept. Otherwise it removes the default. */
  readonly keepsNull: boolean;
  /** The path of the table, for warnings. */
  readonly prefix: string;
}

const below = (merging: Merging, key: string): Merging => ({
  ...merging,
  prefix: merging.prefix === '' ? key : `${merging.prefix}.${key}`,
});

const report = ({ warn }: Merging, message: string): void =>
  warn(`level=INFO msg=${goQuote(message)}`);

/** Returns the values that templates see: `values` over the defaults of the chart and its subcharts. */
// oxlint-disable-next-line max-params -- the last has a default
export const coalesceValues = (
  chart: Chart,
  values: Values,
  warn: Warn,
  keepsNull = false,
): Values => coalesce(chart, deepCopy(values), { warn, keepsNull, prefix: '' });

/** Adds to `target` what only `source` has. A `null` in `target` removes the key. */
export const coalesceTables = (target: Values, source: Values, warn: Warn): Values =>
  fillTable(target, source, { warn, keepsNull: false, prefix: '' });

/** Like `coalesceTables`, but keeps `null`. */
export const mergeTables = (target: Values, source: Values, warn: Warn): Values =>
  fillTable(target, source, { warn, keepsNull: true, prefix: '' });

function coalesce(chart: Chart, target: Values, outer: Merging): Values {
  const merging = below(outer, chart.metadata.name);
  for (const entry of Object.entries(deepCopy(chart.values)))
    addDefault(chart, target, entry, merging);
  for (const sub of chart.subcharts) {
    const { name } = sub.metadata;
    if (!Object.hasOwn(target, name)) setKey(target, name, {});
    const own = target[name];
    if (!isMap(own)) throw new ChartError(`type mismatch on ${name}: ${formatAsBool(own)}`);
    copyGlobals(own, target, merging);
    coalesce(sub, own, merging);
  }
  return target;
}

/** Helm formats the value with `%t`. */
const formatAsBool = (value: Value): string =>
  typeof value === 'boolean'
    ? String(value)
    : `%!t(${value === null ? '' : `${typeNameOf(value)}=`}${goPlain(jsonOf(value))})`;

// oxlint-disable-next-line max-params -- a chart, the values, one default, and the options
function addDefault(
  chart: Chart,
  target: Values,
  [key, fallback]: [string, Value],
  merging: Merging,
): void {
  const given = getKey(target, key);
  if (given === undefined) {
    if (merging.keepsNull) setKey(target, key, fallback);
    else if (fallback !== null) setKey(target, key, removeNulls(fallback));
  } else if (given === null && !merging.keepsNull) delete target[key];
  else if (isMap(given) && isMap(fallback)) {
    // A subchart's nulls must survive until they meet its own defaults.
    const keepsNull = merging.keepsNull || chart.subcharts.some((sub) => sub.metadata.name === key);
    if (!keepsNull) removeNulls(fallback);
    fillTable(given, fallback, { ...below(merging, key), keepsNull });
  } else if (isMap(given) && fallback !== null)
    report(merging, `warning: skipped value for ${merging.prefix}.${key}: Not a table.`);
}

function removeNulls(value: Value): Value {
  if (!isMap(value)) return value;
  for (const [key, item] of Object.entries(value)) {
    if (item === null) delete value[key];
    else removeNulls(item);
  }
  return value;
}

function copyGlobals(child: Values, parent: Values, merging: Merging): void {
  const [{ global: target = {} }, { global: source = {} }] = [child, parent];
  if (!isMap(target) || !isMap(source)) {
    const side = isMap(target) ? 'source' : 'destination';
    return report(merging, `warning: skipping globals because ${side} global is not a table.`);
  }
  for (const [key, value] of Object.entries(source)) {
    const own = getKey(target, key);
    if (own === undefined || (!isMap(value) && !isMap(own)))
      setKey(target, key, isMap(value) ? { ...value } : value);
    else if (!isMap(value)) report(merging, `key ${key} is table. Skipping`);
    else if (isMap(own))
      setKey(
        target,
        key,
        fillTable({ ...value }, own, { ...below(merging, key), keepsNull: true }),
      );
    else report(merging, `Conflict: cannot merge map onto non-map for ${goQuote(key)}. Skipping.`);
  }
  child['global'] = target;
}

function fillTable(target: Values, source: Values, merging: Merging): Values {
  for (const [key, fallback] of Object.entries(source)) {
    const given = getKey(target, key);
    if (given === undefined) setKey(target, key, fallback);
    else if (given === null) {
      if (!merging.keepsNull && fallback !== null) delete target[key];
    } else if (isMap(given) && isMap(fallback)) fillTable(given, fallback, below(merging, key));
    else if (isMap(fallback) || (isMap(given) && fallback !== null)) {
      const [path, shown] = [below(merging, key).prefix, goPlain(jsonOf(fallback))];
      const problem = isMap(fallback)
        ? `cannot overwrite table with non table for ${path}`
        : `destination for ${path} is a table. Ignoring non-table value`;
      report(merging, `warning: ${problem} (${shown})`);
    }
  }
  return target;
}
