/** `helm package`. Follows helm/helm pkg/action/package.go. */
import { archiveNameOf, writeArchive } from '../chart/archive.ts';
import { missingDependencies } from '../chart/dependencies.ts';
import { loadDirectory } from '../chart/load.ts';
import { parseVersion } from '../../../lib/formats/semver.ts';
import { command } from '../command.ts';
import { HelmError } from '../errors.ts';
import { boolFlag, downloadFlags, stringFlag, verifyFlags } from '../flags.ts';
import { cleanPath } from '../functions/strings.ts';
import { updateDependencies } from '../repo/dependencies.ts';

export const packageChart = command(
  {
    use: 'package [CHART_PATH] [...]',
    short: "pack a chart's files into a .tgz file",
    long: `Packs a chart's folder into NAME-VERSION.tgz, the form in which repositories serve charts.
Files that match .helmignore are left out.`,
    flags: {
      ...downloadFlags,
      'app-version': stringFlag('use this appVersion instead of the one in Chart.yaml'),
      'dependency-update': boolFlag('update the dependencies in "charts/" before packaging', {
        short: 'u',
      }),
      destination: stringFlag('the directory that gets the chart', { short: 'd', default: '.' }),
      key: stringFlag('the key that --sign uses'),
      keyring: verifyFlags.keyring,
      sign: boolFlag('also write a PGP signature'),
      version: stringFlag('use this version instead of the one in Chart.yaml'),
    },
  },
  function* (helm, paths, flags) {
    if (paths.length === 0)
      throw new HelmError('need at least one argument, the path to the chart');
    for (const typed of paths) {
      if (!helm.exists(typed)) throw new HelmError(`stat ${typed}: no such file or directory`);
      const path = helm.absolute(typed);
      if (flags['dependency-update'])
        yield* updateDependencies(helm, path, { ...flags, 'skip-refresh': false });
      const loaded = loadDirectory(helm.process, path);
      const version = flags.version || loaded.metadata.version;
      if (parseVersion(version) === undefined) throw new HelmError('invalid semantic version');
      const missing = missingDependencies(loaded);
      if (missing.length > 0)
        throw new HelmError(
          `found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`,
        );
      const appVersion = flags['app-version'];
      const chart = {
        ...loaded,
        metadata: { ...loaded.metadata, version, ...(appVersion && { appVersion }) },
      };
      const folder = flags.destination === '.' ? helm.process.cwd : flags.destination;
      const archive = cleanPath(`${folder}/${archiveNameOf(chart)}`);
      helm.writeFile(archive, writeArchive(chart));
      helm.print(`Successfully packaged chart and saved it to: ${archive}\n`);
    }
  },
);
