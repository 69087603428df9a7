/** `helm pull`. Follows helm/helm pkg/action/pull.go. */
import { readArchiveFiles } from '../chart/archive.ts';
import { loadArchive } from '../chart/load.ts';
import { command } from '../command.ts';
import { HelmError } from '../errors.ts';
import { boolFlag, chartPathFlags, stringFlag } from '../flags.ts';
import { downloadChart } from '../repo/locate-chart.ts';

const join = (folder: string, name: string): string =>
  folder === '.' || name.startsWith('/') ? name : `${folder.replace(/\/+$/, '')}/${name}`;

export const pull = command(
  {
    use: 'pull [chart URL | repo/chartname] [...]',
    aliases: ['fetch'],
    short: 'save a chart on this machine without installing it',
    args: [1, Infinity],
    flags: {
      ...chartPathFlags,
      destination: stringFlag('the directory that gets the chart', { short: 'd', default: '.' }),
      prov: boolFlag('also save the signature file, unchecked'),
      untar: boolFlag('save a directory instead of a .tgz file'),
      untardir: stringFlag('the directory into which --untar unpacks', { default: '.' }),
    },
  },
  function* (helm, references, flags) {
    const { destination, untar, untardir } = flags;
    for (const reference of references) {
      const { name, data } = yield* downloadChart(helm, reference, flags);
      if (!untar) {
        helm.writeFile(join(destination, name), data);
        continue;
      }
      const parent = untardir === '.' ? destination : join(destination, untardir);
      const folder = join(parent, loadArchive(data).metadata.name);
      if (helm.exists(folder)) {
        throw new HelmError(
          `failed to untar: a file or directory with the name ${folder} already exists`,
        );
      }
      for (const file of readArchiveFiles(data))
        helm.writeFile(`${folder}/${file.name}`, file.data);
    }
  },
);
