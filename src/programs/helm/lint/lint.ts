/** Checks a chart. Follows helm/helm pkg/action/lint.go and pkg/chart/v2/lint. */
import type { Coroutine } from '../../../kernel/index.ts';
import { deepCopy } from '../../../lib/go-template/value.ts';
import { readArchiveFiles } from '../chart/archive.ts';
import { type Chart, ChartError, type ChartFile, crdsOf, withPrefix } from '../chart/chart.ts';
import { missingDependencies, processDependencies } from '../chart/dependencies.ts';
import { loadFiles, readDirectoryFiles, readFile } from '../chart/load.ts';
import { unmarshalYaml } from '../chart/unmarshal.ts';
import type { HelmContext } from '../context.ts';
import { cleanPath } from '../functions/strings.ts';
import { defaultCapabilities } from '../render/capabilities.ts';
import { renderTemplates } from '../render/engine.ts';
import { coalesceTables, coalesceValues } from '../values/coalesce.ts';
import { schemaProblems, validateValues } from '../values/schema.ts';
import type { Values } from '../values/values.ts';
import { lintMetadata } from './metadata-rules.ts';
import { lintDefinitions, lintOutput } from './object-rules.ts';
import { LintReport } from './report.ts';

export interface LintOptions {
  readonly values: Values;
  readonly kubeVersion: string;
  readonly skipsSchema: boolean;
}

export const isArchivePath = (path: string): boolean => /\.(tgz|tar\.gz)$/.test(path);

/** Checks a folder or an archive. Throws a ChartError if it is not a chart at all. */
export function* lintChart(
  helm: HelmContext,
  path: string,
  options: LintOptions,
): Coroutine<LintReport> {
  const folder = helm.absolute(path);
  const files = readChartFiles(helm, path);
  const textOf = (wanted: string) => files.find(({ name }) => name === wanted)?.data;
  const report = new LintReport();
  lintMetadata(report, textOf('Chart.yaml') ?? '');
  // Helm reads the schema again here, and this time keeps a byte order mark.
  const schema =
    helm.process.files.read(`${folder}/values.schema.json`) ?? textOf('values.schema.json');
  lintValues(report, [textOf('values.yaml'), schema], options);
  if (
    helm.exists(`${folder}/templates`) ||
    files.some(({ name }) => name.startsWith('templates/'))
  ) {
    const loaded = report.attempt('templates/', '', () => loadFiles(files));
    if (loaded !== undefined) yield* lintTemplates(helm, report, loaded, options);
  } else report.add('WARNING', 'templates/', 'directory does not exist');
  const chart = report.attempt('', 'unable to load chart\n\t', () => loadFiles(files));
  if (chart === undefined) return report;
  const declared = chart.metadata.dependencies?.map(({ name }) => name) ?? [];
  const undeclared = chart.subcharts
    .map(({ metadata }) => metadata.name)
    .filter((name) => !declared.includes(name))
    .join();
  report.add(
    'ERROR',
    folder,
    undeclared && `chart metadata is missing these dependencies: ${undeclared}`,
  );
  const missing = missingDependencies(chart).join();
  report.add(
    'WARNING',
    folder,
    missing && `chart directory is missing these dependencies: ${missing}`,
  );
  for (const file of crdsOf(chart))
    lintDefinitions(report, { ...file, name: file.name.replace(/^.*?\/(?=crds\/)/, '') });
  return report;
}

function readChartFiles(helm: HelmContext, path: string): ChartFile[] {
  if (isArchivePath(path)) {
    const data = withPrefix('unable to open tarball', () => readFile(helm.process, path));
    return withPrefix('unable to extract tarball', () => readArchiveFiles(data));
  }
  const definition = cleanPath(`${path}/Chart.yaml`);
  if (helm.exists(definition)) return readDirectoryFiles(helm.process, helm.absolute(path));
  throw new ChartError(
    `unable to check Chart.yaml file in chart: stat ${definition}: no such file or directory`,
  );
}

function lintValues(
  report: LintReport,
  [text, schema]: readonly (string | undefined)[],
  options: LintOptions,
): void {
  const file = 'values.yaml';
  if (text === undefined) return report.add('INFO', file, 'file does not exist');
  const defaults = report.attempt(
    file,
    'unable to parse YAML: ',
    () => unmarshalYaml(text, 'map') ?? {},
  );
  if (defaults === undefined || !schema || options.skipsSchema) return;
  report.add(
    'ERROR',
    file,
    schemaProblems(
      schema,
      coalesceTables(deepCopy(options.values), defaults as Values, () => undefined),
    ),
  );
}

// oxlint-disable-next-line max-params -- the context, the report, the chart and the options
function* lintTemplates(
  helm: HelmContext,
  report: LintReport,
  loaded: Chart,
  options: LintOptions,
): Coroutine {
  const { kubeVersion } = options;
  let output: ReadonlyMap<string, string>;
  try {
    const chart = processDependencies(loaded, options.values, helm.warn);
    const values = coalesceValues(chart, options.values, helm.warn);
    if (!options.skipsSchema) validateValues(chart, values);
    output = yield* renderTemplates(chart, values, {
      release: { name: 'test-release', namespace: helm.namespace, revision: 0, isUpgrade: false },
      capabilities: { ...defaultCapabilities(), kubeVersion },
      process: helm.process,
      warn: helm.warn,
      isLinting: true,
    });
  } catch (error) {
    if (!(error instanceof ChartError)) throw error;
    return report.add('ERROR', 'templates/', error.message);
  }
  for (const { name } of loaded.templates) {
    const extension = /\.[^./]*$/.exec(name)?.[0] ?? '';
    if (!['.yaml', '.yml', '.tpl', '.txt'].includes(extension))
      report.add(
        'ERROR',
        name,
        `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`,
      );
    const data = output.get(`${loaded.metadata.name}/${name}`) ?? '';
    if (/^\.ya?ml$/i.test(extension) && !lintOutput(report, { name, data }, kubeVersion)) return;
  }
}
