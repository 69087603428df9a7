/**
 * Applies the `dependencies` of Chart.yaml: aliases, conditions, tags and imported values. The
 * rules are those of helm/helm pkg/chart/v2/util/dependencies.go.
 */
import { deepCopy, getKey, isMap } from '../../../lib/go-template/value.ts';
import { isObject } from '../../../lib/json.ts';
import { coalesceValues, combinedDefaults } from '../values/coalesce.ts';
import { keepingNulls, merge } from '../values/merge.ts';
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
export function processDependencies(chart: Chart, values: Values, warn: Warn): Chart {
  return withImports(withSelectedSubcharts(chart, { values, prefix: '', warn }), warn);
}

/** The values that decide which of a chart's dependencies are enabled. */
interface Switches {
  readonly values: Values;
  /** The start of the paths in the chart's conditions, such as `sub.subsub.`. */
  readonly prefix: string;
  readonly warn: Warn;
}

const usedNameOf = ({ alias, name }: Dependency): string => alias || name;

const satisfies = ({ metadata }: Chart, { name, version = '' }: Dependency): boolean =>
  metadata.name === name && isCompatibleRange(version, metadata.version);

/** Returns the undeclared subcharts, and then one for each declaration, under its alias. */
const candidatesOf = ({ subcharts }: Chart, declared: readonly Dependency[]): Chart[] => [
  ...subcharts.filter((sub) => !declared.some((dependency) => satisfies(sub, dependency))),
  ...declared.flatMap((dependency) => {
    const match = subcharts.find((sub) => satisfies(sub, dependency));
    return match ? { ...match, metadata: { ...match.metadata, name: usedNameOf(dependency) } } : [];
  }),
];

/** Decides by the first boolean of a dependency's condition, or else by its tags. */
function isEnabled(dependency: Dependency, { values, prefix, warn }: Switches): boolean {
  const { condition = '', tags = [] } = dependency;
  for (const path of condition.trim().match(/[^,]+/g) ?? []) {
    const value = valueAt(values, prefix + path);
    if (typeof value === 'boolean') return value;
    if (value !== undefined && !isMap(value))
      warn(`level=WARN msg="returned non-bool value" path=${path} chart=${usedNameOf(dependency)}`);
  }
  const byTag = getKey(values, 'tags');
  const settings = isMap(byTag) ? tags.map((tag) => getKey(byTag, tag)) : [];
  return settings.includes(true) || !settings.includes(false);
}

function withSelectedSubcharts(chart: Chart, inherited: Switches): Chart {
  const { dependencies: declared, ...otherMetadata } = chart.metadata;
  if (declared === undefined) return chart;
  const { prefix, warn } = inherited;
  const candidates = candidatesOf(chart, declared);
  const values = coalesceValues({ ...chart, subcharts: candidates }, inherited.values, warn);
  const disabled = declared.filter((one) => !isEnabled(one, { values, prefix, warn }));
  const dependencies = declared
    .filter((one) => !disabled.includes(one))
    .map((one) => ({ ...one, name: usedNameOf(one), enabled: true }));
  return {
    ...chart,
    metadata: dependencies.length > 0 ? { ...chart.metadata, dependencies } : otherMetadata,
    subcharts: candidates
      .filter(({ metadata }) => !disabled.some((one) => usedNameOf(one) === metadata.name))
      .map((sub) =>
        withSelectedSubcharts(sub, { values, prefix: `${prefix}${sub.metadata.name}.`, warn }),
      ),
  };
}

/** Returns a dependency's `import-values` in their long form. */
const importsOf = (dependency: Dependency): { child: string; parent: string }[] =>
  (dependency['import-values'] ?? []).map((entry) =>
    isObject(entry)
      ? { child: String(entry['child']), parent: String(entry['parent']) }
      : { child: `exports.${String(entry)}`, parent: '.' },
  );

const nestAt = (path: string, map: Values): Values =>
  path === '.' ? map : path.split('.').reduceRight<Values>((inner, key) => ({ [key]: inner }), map);

/** Returns the maps that the dependencies import from `defaults`, merged. The earlier one wins. */
function importedValues(declared: readonly Dependency[], defaults: Values, warn: Warn): Values {
  const imports = declared.flatMap((one) => importsOf(one).map((paths) => ({ ...one, ...paths })));
  return imports.reduce<Values>((total, { name, child, parent }) => {
    const map = valueAt(defaults, `${name}.${child}`);
    if (isMap(map)) return merge(keepingNulls, total, nestAt(parent, map), { warn });
    warn(
      `level=WARN msg="ImportValues missing table from chart" chart=${name} error="\\"${child}\\" is not a table"`,
    );
    return total;
  }, {});
}

function withImports(selected: Chart, warn: Warn): Chart {
  const chart = { ...selected, subcharts: selected.subcharts.map((sub) => withImports(sub, warn)) };
  const dependencies = chart.metadata.dependencies?.map((one) =>
    one['import-values'] ? { ...one, 'import-values': importsOf(one) } : one,
  );
  if (dependencies === undefined) return chart;
  const defaults = combinedDefaults(chart, warn);
  const imported = importedValues(dependencies, defaults, warn);
  // The defaults share maps with the imports and with each other, so the merge needs a copy.
  const values = merge(keepingNulls, deepCopy(defaults), imported, { warn });
  return { ...chart, metadata: { ...chart.metadata, dependencies }, values };
}
