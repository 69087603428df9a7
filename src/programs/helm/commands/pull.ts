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
    short: 'download a chart from a repository and (optionally) unpack it in local directory',
    args: [1, Infinity],
    flags: {
      ...chartPathFlags,
      destination: stringFlag('location to write the chart', { short: 'd', default: '.' }),
      prov: boolFlag("fetch the provenance file, but don't perform verification"),
      untar: boolFlag('unpack the chart after downloading it'),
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
