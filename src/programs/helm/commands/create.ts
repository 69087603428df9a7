/** `helm create`. Follows helm/helm pkg/chart/v2/util/create.go. */
import { parentOf } from '../../../host/index.ts';
import { savedFilesOf } from '../chart/archive.ts';
import { loadChart } from '../chart/load.ts';
import { scaffoldFiles } from '../chart/scaffold.ts';
import { command } from '../command.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, wrapError } from '../errors.ts';
import { stringFlag } from '../flags.ts';
import { baseOf } from '../functions/strings.ts';

export const create = command(
  {
    use: 'create NAME',
    short: 'write the files of a starter chart',
    long: `Creates a folder with a chart that runs nginx, as a start for your own:

    NAME/
    ├── .helmignore   # patterns of files to leave out of the package
    ├── Chart.yaml    # the chart's name and version
    ├── values.yaml   # the default values for the templates
    ├── charts/       # charts that this chart depends on
    └── templates/    # the templates of the manifests
        └── tests/    # the Pods that 'helm test' runs

If the folder exists, files with these names are overwritten.`,
    args: [1, 1],
    flags: {
      starter: stringFlag('the name or absolute path of a chart to copy instead', { short: 'p' }),
    },
  },
  (helm, [typed = ''], { starter }) => {
    helm.print(`Creating ${typed}\n`);
    const { files } = helm.process;
    const name = baseOf(typed);
    if (name.length > 250) throw new HelmError('chart name must be between 1 and 250 characters');
    if (!/^[\w.-]+$/.test(name))
      throw new HelmError('chart name must match the regular expression "^[a-zA-Z0-9._-]+$"');
    const folder = helm.absolute(typed);
    if (!helm.exists(parentOf(folder)))
      throw new HelmError(`stat ${parentOf(folder)}: no such file or directory`);
    if (files.stat(folder)?.type === 'file')
      throw new HelmError(`file ${folder} already exists and is not a directory`);
    for (const [file, text] of starter === ''
      ? scaffoldFiles(helm.process.machine.revision)
      : starterFiles(helm, starter, name)) {
      const path = `${folder}/${file}`;
      if (helm.exists(path)) helm.print(`WARNING: File "${path}" already exists. Overwriting.\n`);
      helm.writeFile(path, text.replaceAll('<CHARTNAME>', name));
    }
    files.makeDirectory(`${folder}/charts`);
  },
);

/** Returns the files of a starter chart, with a new Chart.yaml. */
function starterFiles(helm: HelmContext, starter: string, name: string): [string, string][] {
  const path = starter.startsWith('/') ? starter : `${helm.settings.DATA_HOME}/starters/${starter}`;
  const description = 'A Helm chart for Kubernetes';
  const metadata = {
    name,
    version: '0.1.0',
    description,
    apiVersion: 'v2',
    appVersion: '0.1.0',
    type: 'application',
  };
  try {
    return savedFilesOf({ ...loadChart(helm.process, path), metadata }).map((file) => [
      file.name.slice(name.length + 1),
      file.data,
    ]);
  } catch (error) {
    throw wrapError(`could not load ${path}`, error);
  }
}
