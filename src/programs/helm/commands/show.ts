/** `helm show`. Follows helm/helm pkg/action/show.go. */
import type { Json } from '../../../lib/json.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import { jsonPath } from '../../kubectl/printers/json-path.ts';
import { type Chart, crdsOf } from '../chart/chart.ts';
import { loadChart, loadFiles, readDirectoryFiles } from '../chart/load.ts';
import { command, commandGroup } from '../command.ts';
import type { HelmContext } from '../context.ts';
import { chartPathFlags, stringFlag } from '../flags.ts';
import { locateChart } from '../repo/locate-chart.ts';
import { valuesToJson } from '../values/values.ts';

/** For a folder without Chart.yaml, `show` has another error than `install`. */
const load = ({ process }: HelmContext, path: string): Chart =>
  process.files.stat(path)?.type === 'directory'
    ? loadFiles(readDirectoryFiles(process, path))
    : loadChart(process, path);

const definitionOf = ({ metadata }: Chart): string => `${yamlText(metadata as unknown as Json)}\n`;

const valuesOf = ({ raw }: Chart): string =>
  raw.flatMap(({ name, data }) => (name === 'values.yaml' ? `${data}\n` : [])).join('');

function readmeOf({ files }: Chart): string {
  const readme = files.find(({ name }) => /^readme(\.md|\.txt)?$/i.test(name));
  return readme === undefined ? '' : `${readme.data}\n`;
}

const definitionsOf = (chart: Chart): string =>
  crdsOf(chart)
    .map(({ data }) => `${data.startsWith('---') ? '' : '---\n'}${data}\n`)
    .join('');

const everythingOf = (chart: Chart): string =>
  [definitionOf(chart), valuesOf(chart), readmeOf(chart)]
    .filter((part) => part !== '')
    .join('---\n') + definitionsOf(chart);

const part = (name: string, short: string, textOf: (chart: Chart) => string) =>
  command(
    { use: `${name} [CHART]`, short, args: [1, 1], flags: chartPathFlags },
    function* (helm, [reference = ''], flags) {
      helm.print(textOf(load(helm, yield* locateChart(helm, reference, flags))));
    },
  );

const values = command(
  {
    use: 'values [CHART]',
    short: 'print values.yaml: the settings and their defaults',
    args: [1, 1],
    flags: {
      ...chartPathFlags,
      jsonpath: stringFlag('print only the values that this JSONPath selects'),
    },
  },
  function* (helm, [reference = ''], flags) {
    const chart = load(helm, yield* locateChart(helm, reference, flags));
    helm.print(
      flags.jsonpath === ''
        ? valuesOf(chart)
        : jsonPath(flags.jsonpath, true)(valuesToJson(chart.values)),
    );
  },
);

export const show = commandGroup(
  { use: 'show', aliases: ['inspect'], short: 'read a chart without installing it' },
  [
    part('all', 'print Chart.yaml, the values, the README and the CRDs', everythingOf),
    part('chart', 'print Chart.yaml', definitionOf),
    part('crds', 'print the files in crds/', definitionsOf),
    part('readme', 'print the README', readmeOf),
    values,
  ],
);
