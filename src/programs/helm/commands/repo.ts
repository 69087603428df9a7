/** `helm repo`. Follows helm/helm pkg/cmd/repo_*.go. */
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { readAll } from '../../kubectl/manifest/read.ts';
import { loadArchive } from '../chart/load.ts';
import { command, commandGroup } from '../command.ts';
import type { HelmContext } from '../context.ts';
import { HelmError, messageOf, notSimulatedError, withErrorPrefix } from '../errors.ts';
import { boolFlag, downloadFlags, durationFlag, outputFlag, stringFlag } from '../flags.ts';
import { formatOutput, formatTable, structJson, structYaml } from '../output.ts';
import { type ChartVersion, indexOf, parseIndex } from '../repo/index-file.ts';
import { digestOf } from '../repo/locate-chart.ts';
import {
  cachedIndexPath,
  downloadFirstIndex,
  readRepositories,
  refreshIndex,
  repositoryOf,
  updateComplete,
  updateStarted,
  writeRepositories,
} from '../repo/repositories.ts';
import { timestamp } from '../timestamps.ts';

const timeout = durationFlag('time to wait for the index file download', { default: '2m0s' });

const add = command(
  {
    use: 'add [NAME] [URL]',
    short: 'add a chart repository',
    args: [2, 2],
    flags: {
      ...downloadFlags,
      'allow-deprecated-repos': boolFlag('allow official repositories that have been deleted'),
      'force-update': boolFlag('replace (overwrite) the repo if it already exists'),
      'pass-credentials': boolFlag('pass credentials to all domains'),
      'password-stdin': boolFlag('read chart repository password from stdin'),
      timeout,
    },
  },
  function* (helm, [name = '', url = ''], flags) {
    const retired = /\/\/kubernetes-charts(?:-(incubator))?\.storage\.googleapis\.com/.exec(url);
    if (retired && !flags['allow-deprecated-repos']) {
      const successor = `https://charts.helm.sh/${retired[1] ?? 'stable'}`;
      throw new HelmError(`repo "${url}" is no longer available; try "${successor}" instead`);
    }
    let { password } = flags;
    if (flags.username !== '' && password === '') {
      if (!flags['password-stdin'])
        throw notSimulatedError('a password prompt (use --password or --password-stdin)');
      password = (yield* readAll(helm.process)).replace(/\r?\n$/, '');
    }
    if (name.includes('/')) {
      throw new HelmError(
        `repository name (${name}) contains '/', please specify a different name without '/'`,
      );
    }
    const added = repositoryOf(name, url, { ...flags, password });
    const repositories = readRepositories(helm);
    const at = repositories.findIndex((repository) => repository.name === name);
    if (at >= 0 && !flags['force-update']) {
      if (structYaml(repositories[at]) === structYaml(added))
        return helm.print(`"${name}" already exists with the same configuration, skipping\n`);
      throw new HelmError(
        `repository name (${name}) already exists, please specify a different name`,
      );
    }
    yield* downloadFirstIndex(helm, added, parseGoDuration(flags.timeout));
    writeRepositories(helm, at < 0 ? [...repositories, added] : repositories.with(at, added));
    helm.print(`"${name}" has been added to your repositories\n`);
  },
);

const list = command(
  {
    use: 'list',
    aliases: ['ls'],
    short: 'list chart repositories',
    args: [0, 0],
    flags: { 'no-headers': boolFlag('suppress headers in the output'), output: outputFlag },
  },
  (helm, _, flags) => {
    const rows = readRepositories(helm).map(({ name, url }) => ({ name, url }));
    if (rows.length === 0 && flags.output === 'table')
      return helm.printError('no repositories to show\n');
    const headers = flags['no-headers'] ? [] : [['NAME', 'URL']];
    const table = () => formatTable([...headers, ...rows.map(Object.values)]);
    helm.print(formatOutput(flags.output, rows, table));
  },
);

const remove = command(
  {
    use: 'remove [REPO1 [REPO2 ...]]',
    aliases: ['rm'],
    short: 'remove one or more chart repositories',
    args: [1, Infinity],
  },
  (helm, names) => {
    if (readRepositories(helm).length === 0) throw new HelmError('no repositories configured');
    for (const name of names) {
      const repositories = readRepositories(helm);
      const others = repositories.filter((repository) => repository.name !== name);
      if (others.length === repositories.length)
        throw new HelmError(`no repo named "${name}" found`);
      writeRepositories(helm, others);
      helm.process.files.remove(helm.absolute(cachedIndexPath(helm, name)));
      helm.print(`"${name}" has been removed from your repositories\n`);
    }
  },
);

const update = command(
  {
    use: 'update [REPO1 [REPO2 ...]]',
    aliases: ['up'],
    short: 'update information of available charts locally from chart repositories',
    flags: { timeout },
  },
  function* (helm, names, flags) {
    const repositories = readRepositories(helm);
    if (repositories.length === 0)
      throw new HelmError('no repositories found. You must add one before updating');
    const unknown = names.find((name) => !repositories.some((one) => one.name === name));
    if (unknown !== undefined)
      throw new HelmError(`no repositories found matching '${unknown}'.  Nothing will be updated`);
    helm.print(updateStarted);
    const failed: string[] = [];
    for (const repository of repositories) {
      if (names.length > 0 && !names.includes(repository.name)) continue;
      const index = yield* refreshIndex(helm, repository, parseGoDuration(flags.timeout));
      if (index === undefined) failed.push(repository.url);
    }
    if (failed.length > 0)
      throw new HelmError(`failed to update the following repositories: [${failed.join(' ')}]`);
    helm.print(updateComplete);
  },
);

const index = command(
  {
    use: 'index [DIR]',
    short: 'generate an index file given a directory containing packaged charts',
    long: 'Writes DIR/index.yaml. A web server that serves DIR is then a chart repository.',
    args: [1, 1],
    flags: {
      json: boolFlag('output in JSON format'),
      merge: stringFlag('merge the generated index into the given index'),
      url: stringFlag('url of chart repository'),
    },
  },
  (helm, [typed = ''], { json, merge, url }) => {
    const folder = helm.absolute(typed);
    if (!helm.exists(folder))
      throw new HelmError(`open ${folder}/index.yaml: no such file or directory`);
    const found = archivesIn(helm, folder, url);
    const earlier =
      merge !== '' && helm.exists(merge)
        ? withErrorPrefix(`merge failed: error loading ${merge}`, () =>
            [...parseIndex(helm.readFile(merge)).values()].flat(),
          )
        : [];
    const kept = earlier.filter(
      ({ name, version }) => !found.some((one) => one.name === name && one.version === version),
    );
    const entries = Object.fromEntries(indexOf([...found, ...kept]));
    const file = { apiVersion: 'v1', generated: timestamp(helm.nowMs), entries };
    helm.writeFile(`${folder}/index.yaml`, json ? structJson(file, 2) : structYaml(file));
  },
);

/** Describes the charts in a folder and in its direct subfolders. Other archives are skipped. */
function archivesIn(helm: HelmContext, folder: string, baseUrl: string): ChartVersion[] {
  const { files } = helm.process;
  const paths = (files.list(folder) ?? []).flatMap(
    (name) => files.list(`${folder}/${name}`)?.map((inner) => `${name}/${inner}`) ?? name,
  );
  return paths
    .filter((path) => path.endsWith('.tgz'))
    .flatMap((path) => {
      try {
        const data = helm.readFile(`${folder}/${path}`);
        const urls = [baseUrl === '' ? path : `${baseUrl.replace(/\/+$/, '')}/${path}`];
        const created = timestamp(helm.nowMs);
        return { ...loadArchive(data).metadata, urls, created, digest: digestOf(data) };
      } catch (error) {
        messageOf(error);
        return [];
      }
    });
}

export const repo = commandGroup(
  { use: 'repo', short: 'add, list, remove, update, and index chart repositories' },
  [add, index, list, remove, update],
);
