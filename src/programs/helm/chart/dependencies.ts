/**
 * Applies the `dependencies` of Chart.yaml: aliases, conditions, tags and imported values. Follows
 * Helm's pkg/chart/v2/util/dependencies.go.
 */
import { deepCopy, getKey, isMap } from '../../../lib/go-template/value.ts';
import { type Json, isObject } from '../../../lib/json.ts';
import { coalesceValues, mergeTables } from '../values/coalesce.ts';
import { type Values, valueAt } from '../values/values.ts';
import { type Chart, ChartError, type Warn } from './chart.ts';
import type { Dependency } from './metadata.ts';
import { isCompatibleRange } from './semver.ts';

/** Returns the dependencies that are not in `charts/`. */
export const missingDependencies = ({ metadata, subcharts }: Chart): string[] =>
  (metadata.dependencies ?? [])
    .map(({ name }) => name)
    .filter((name) => !subcharts.some((sub) => sub.metadata.name === name));

/** Throws the error of `install`, `upgrade` and `template` if a dependency is missing. */
export function checkDependencies(chart: Chart): void {
  const missing = missingDependencies(chart);
  if (missing.length === 0) return;
  throw new ChartError(
    "an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' " +
      `to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`,
  );
}

/** Returns the chart with only its enabled subcharts, under their aliases, and their values in its own. */
export const processDependencies = (chart: Chart, values: Values, warn: Warn): Chart =>
  importValues(keepEnabled(chart, values, '', warn), warn);

const isMatch = ({ name, version }: Dependency, { metadata }: Chart): boolean =>
  metadata.name === name && isCompatibleRange(version ?? '', metadata.version);

// oxlint-disable-next-line max-params -- a chart, the values, its path in them, and the log
function keepEnabled(chart: Chart, values: Values, path: string, warn: Warn): Chart {
  const declared = chart.metadata.dependencies;
  if (declared === undefined) return chart;
  const all = [
    ...chart.subcharts.filter((sub) => !declared.some((each) => isMatch(each, sub))),
    ...declared.flatMap((each) => {
      const sub = chart.subcharts.find((one) => isMatch(each, one));
      return sub ? [{ ...sub, metadata: { ...sub.metadata, name: each.alias ?? each.name } }] : [];
    }),
  ];
  const coalesced = coalesceValues({ ...chart, subcharts: all }, values, warn);
  const dependencies = declared.map((each) => {
    const named = { ...each, name: each.alias ?? each.name };
    return { ...named, enabled: isEnabled(named, coalesced, path, warn) };
  });
  const subcharts = all
    .filter((sub) => !dependencies.some((each) => !each.enabled && each.name === sub.metadata.name))
    .map((sub) => keepEnabled(sub, coalesced, `${path}${sub.metadata.name}.`, warn));
  const enabled = dependencies.filter((each) => each.enabled);
  const { dependencies: _declared, ...rest } = chart.metadata;
  const metadata = enabled.length === 0 ? rest : { ...chart.metadata, dependencies: enabled };
  return { ...chart, metadata, subcharts };
}

/** The first condition that has a boolean value decides. Otherwise the tags do. */
// oxlint-disable-next-line max-params -- a dependency, the values, its parent's path, and the log
function isEnabled(dependency: Dependency, values: Values, path: string, warn: Warn): boolean {
  const { name, condition = '', tags = [] } = dependency;
  for (const each of condition.trim().split(',')) {
    const value = each === '' ? undefined : valueAt(values, path + each);
    if (typeof value === 'boolean') return value;
    if (value !== undefined && !isMap(value))
      warn(`level=WARN msg="returned non-bool value" path=${each} chart=${name}`);
  }
  const table = getKey(values, 'tags');
  const flags = tags.map((tag) => (isMap(table) ? getKey(table, tag) : undefined));
  return flags.includes(true) || !flags.includes(false);
}

function importValues(parent: Chart, warn: Warn): Chart {
  const chart = { ...parent, subcharts: parent.subcharts.map((sub) => importValues(sub, warn)) };
  if (chart.metadata.dependencies === undefined) return chart;
  const values = coalesceValues(chart, {}, warn, true);
  const imported: Values = {};
  const dependencies = chart.metadata.dependencies.map((dependency) => {
    const pairs = dependency['import-values']?.map(importPairOf);
    for (const { child, parent: target } of pairs ?? []) {
      const table = valueAt(values, `${dependency.name}.${child}`);
      if (!isMap(table)) {
        warn(
          `level=WARN msg="ImportValues missing table from chart" chart=${dependency.name} error="\\"${child}\\" is not a table"`,
        );
        continue;
      }
      const keys = target === '.' ? [] : target.split('.');
      mergeTables(
        imported,
        keys.reduceRight<Values>((inner, key) => ({ [key]: inner }), table),
        warn,
      );
    }
    return pairs === undefined ? dependency : { ...dependency, 'import-values': pairs };
  });
  const metadata = { ...chart.metadata, dependencies };
  return { ...chart, metadata, values: mergeTables(deepCopy(values), imported, warn) };
}

const importPairOf = (entry: Json): { child: string; parent: string } =>
  isObject(entry)
    ? { child: String(entry['child']), parent: String(entry['parent']) }
    : { child: `exports.${String(entry)}`, parent: '.' };
