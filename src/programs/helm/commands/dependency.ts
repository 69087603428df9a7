/** `helm dependency`. Follows helm/helm pkg/action/dependency.go. */
import type { Chart } from '../chart/chart.ts';
import { loadChart } from '../chart/load.ts';
import type { Dependency } from '../chart/metadata.ts';
import { isCompatibleRange, parseConstraint, parseVersion } from '../../../lib/formats/semver.ts';
import { command, commandGroup } from '../command.ts';
import { boolFlag, downloadFlags, intFlag, verifyFlags } from '../flags.ts';
import { formatTable } from '../output.ts';
import { buildDependencies, updateDependencies } from '../repo/dependencies.ts';

const flags = {
  ...downloadFlags,
  ...verifyFlags,
  'skip-refresh': boolFlag('use the stored repository indexes as they are'),
};

const build = command(
  {
    use: 'build CHART',
    short: 'fill charts/ with the exact versions in Chart.lock',
    args: [0, 1],
    flags,
  },
  (helm, [path = '.'], given) => buildDependencies(helm, path, given),
);

const update = command(
  {
    use: 'update CHART',
    aliases: ['up'],
    short: 'fill charts/ with the newest versions that Chart.yaml allows',
    args: [0, 1],
    flags,
  },
  (helm, [path = '.'], given) => updateDependencies(helm, path, given),
);

const list = command(
  {
    use: 'list CHART',
    aliases: ['ls'],
    short: 'show which charts a chart needs, and whether it has them',
    args: [0, 1],
    flags: {
      'max-col-width': intFlag("cut the table's columns at this many characters", { default: 80 }),
    },
  },
  (helm, [path = '.'], given) => {
    const chart = loadChart(helm.process, path);
    const { dependencies } = chart.metadata;
    const folder = `${path.replace(/\/+$/, '')}/charts`.replace(/^(\.\/)+/, '');
    if (dependencies === undefined) return helm.print(`WARNING: no dependencies at ${folder}\n`);
    const names = helm.process.files.list(helm.absolute(folder)) ?? [];
    const rows = dependencies.map((one) => [
      one.name,
      one.version ?? '',
      one.repository,
      statusOf(one, chart, names),
    ]);
    const headers = ['NAME', 'VERSION', 'REPOSITORY', 'STATUS'];
    helm.print(`${formatTable([headers, ...rows], given['max-col-width'])}\n`);
    for (const { metadata } of chart.subcharts) {
      if (dependencies.some(({ name }) => name === metadata.name)) continue;
      const file = archivesOf(metadata.name, names)[0] ?? metadata.name;
      helm.print(`WARNING: "${folder}/${file}" is not in Chart.yaml.\n`);
    }
  },
);

const archivesOf = (name: string, files: readonly string[]): string[] =>
  files.filter(
    (file) =>
      file.startsWith(`${name}-`) &&
      file.endsWith('.tgz') &&
      parseVersion(file.slice(name.length + 1, -'.tgz'.length)) !== undefined,
  );

function statusOf({ name, version = '' }: Dependency, parent: Chart, files: readonly string[]) {
  const archives = archivesOf(name, files);
  if (archives.length > 1) return 'too many matches';
  const found = parent.subcharts.findLast(({ metadata }) => metadata.name === name);
  if (found === undefined) return archives.length > 0 ? 'misnamed' : 'missing';
  if (parseConstraint(version) === undefined) return 'invalid version';
  if (!isCompatibleRange(version, found.metadata.version)) return 'wrong version';
  return archives.length > 0 ? 'ok' : 'unpacked';
}

export const dependency = commandGroup(
  {
    use: 'dependency',
    aliases: ['dep', 'dependencies'],
    short: 'list or download the charts that a chart needs',
  },
  [build, list, update],
);
