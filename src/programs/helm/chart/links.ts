/**
 * Resolves the `dependencies` of Chart.yaml into links to subcharts. The rules are those of
 * helm/helm pkg/chart/v2/util/dependencies.go.
 */
import { getKey, isMap } from '../../../lib/go-template/value.ts';
import { coalesceValues } from '../values/coalesce.ts';
import { type Values, valueAt } from '../values/values.ts';
import type { Chart, Warn } from './chart.ts';
import type { Dependency } from './metadata.ts';
import { isCompatibleRange } from '../../../lib/formats/semver.ts';

/** A declaration and its subchart, both under the alias. Either can exist without the other. */
export interface Link {
  readonly declaration?: Dependency | undefined;
  readonly chart?: Chart | undefined;
  /** The subchart's own links. Without them, it keeps its whole subtree. */
  readonly links?: readonly Link[] | undefined;
}

/**
 * Returns a chart's enabled links, or undefined if it has no `dependencies`.
 * @param prefix the chart's path below the top chart, such as `sub.subsub.`.
 */
export function resolveLinks(
  parent: Chart,
  values: Values,
  warn: Warn,
  prefix = '',
): Link[] | undefined {
  if (parent.metadata.dependencies === undefined) return undefined;
  const all = joinLinks(parent.metadata.dependencies, parent.subcharts);
  // As in Helm, the values are not narrowed to the chart's section.
  const view = coalesceValues(
    { ...parent, subcharts: all.flatMap(({ chart }) => chart ?? []) },
    values,
    warn,
  );
  const disabled = all.filter(
    ({ declaration }) => declaration && !isEnabled(declaration, view, prefix, warn),
  );
  return all
    .filter((link) => !disabled.includes(link))
    .map(({ declaration, chart }) => {
      const name = chart?.metadata.name;
      return chart && disabled.every((link) => link.declaration?.name !== name)
        ? { declaration, chart, links: resolveLinks(chart, view, warn, `${prefix}${name}.`) }
        : { declaration };
    });
}

const fits = ({ name, version = '' }: Dependency, { metadata }: Chart): boolean =>
  name === metadata.name && isCompatibleRange(version, metadata.version);

const joinLinks = (declarations: readonly Dependency[], charts: readonly Chart[]): Link[] => [
  ...charts
    .filter((chart) => !declarations.some((each) => fits(each, chart)))
    .map((chart) => ({ chart })),
  ...declarations.map((declaration) => {
    const name = declaration.alias ?? declaration.name;
    const match = charts.find((chart) => fits(declaration, chart));
    return {
      declaration: { ...declaration, name, enabled: true },
      chart: match && { ...match, metadata: { ...match.metadata, name } },
    };
  }),
];

/** The first boolean among the conditions decides. Without one, a true tag beats a false one. */
function isEnabled(
  { name, condition = '', tags = [] }: Dependency,
  view: Values,
  prefix: string,
  warn: Warn,
): boolean {
  for (const path of condition.trim().match(/[^,]+/g) ?? []) {
    const value = valueAt(view, prefix + path);
    if (typeof value === 'boolean') return value;
    if (value !== undefined && !isMap(value))
      warn(`level=WARN msg="returned non-bool value" path=${path} chart=${name}`);
  }
  const switches = view['tags'];
  const votes = isMap(switches) ? tags.map((tag) => getKey(switches, tag)) : [];
  return votes.includes(true) || !votes.includes(false);
}
