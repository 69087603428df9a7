/** Applies the `dependencies` of Chart.yaml: aliases, conditions, tags and imported values. */
import { deepCopy, isMap } from '../../../lib/go-template/value.ts';
import { type Json, isObject } from '../../../lib/json.ts';
import { combinedDefaults } from '../values/coalesce.ts';
import { keepingNulls, merge } from '../values/merge.ts';
import { type Values, valueAt } from '../values/values.ts';
import { type Chart, ChartError, type Warn } from './chart.ts';
import { type Link, resolveLinks } from './links.ts';
import type { Dependency } from './metadata.ts';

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
  return assemble(chart, resolveLinks(chart, values, warn), warn);
}

/** Derives a chart's subcharts, metadata and values from its links. */
function assemble(source: Chart, links: readonly Link[] | undefined, warn: Warn): Chart {
  const subcharts = (links ?? source.subcharts.map((chart): Link => ({ chart }))).flatMap((link) =>
    link.chart ? assemble(link.chart, link.links, warn) : [],
  );
  const { dependencies: written, ...bare } = source.metadata;
  const enabled = links?.flatMap(({ declaration }) => declaration ?? []);
  if (written === undefined || enabled?.length === 0)
    return { ...source, metadata: bare, subcharts };

  const dependencies = (enabled ?? written).map(withExplicitImports);
  const imports = dependencies.flatMap(({ name, 'import-values': entries = [] }) =>
    entries.map((entry) => ({ name, ...pathsOf(entry) })),
  );
  const chart = { ...source, metadata: { ...source.metadata, dependencies }, subcharts };
  const base = combinedDefaults(chart, warn);
  const fill = (target: Values, from: Values): Values =>
    merge(keepingNulls, target, from, { warn });
  // As in Helm, imported maps are shared with the base: a later import can add keys to both.
  const imported = imports.reduce<Values>(
    (all, each) => fill(all, readImport(base, each, warn)),
    {},
  );
  return { ...chart, values: fill(deepCopy(base), imported) };
}

type ImportPaths = Readonly<Record<'child' | 'parent', string>>;

const pathsOf = (entry: Json): ImportPaths =>
  isObject(entry)
    ? { child: String(entry['child']), parent: String(entry['parent']) }
    : { child: `exports.${String(entry)}`, parent: '.' };

function withExplicitImports(declaration: Dependency): Dependency {
  const entries = declaration['import-values'];
  return entries ? { ...declaration, 'import-values': entries.map(pathsOf) } : declaration;
}

/** Returns the values that one import offers to the parent chart. */
function readImport(
  base: Values,
  { name, child, parent }: ImportPaths & { readonly name: string },
  warn: Warn,
): Values {
  const found = valueAt(base, `${name}.${child}`);
  const keys = parent === '.' ? [] : parent.split('.');
  if (isMap(found)) return keys.reduceRight<Values>((inner, key) => ({ [key]: inner }), found);
  warn(
    `level=WARN msg="ImportValues missing table from chart" chart=${name} error="\\"${child}\\" is not a table"`,
  );
  return {};
}
