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

const timeout = durationFlag('the time limit for fetching index.yaml', { default: '2m0s' });

const add = command(
  {
    use: 'add [NAME] [URL]',
    short: "give a repository's URL a name, and fetch its index",
    args: [2, 2],
    flags: {
      ...downloadFlags,
      'allow-deprecated-repos': boolFlag('allow official repositories that have been deleted'),
      'force-update': boolFlag('allow a name that is already in use'),
      'pass-credentials': boolFlag('also send the login to other hosts that the index names'),
      'password-stdin': boolFlag('take the password from standard input'),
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
    flags: { 'no-headers': boolFlag('leave out the names of the columns'), output: outputFlag },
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
    short: 'delete repositories from your list',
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
    short: "fetch the repositories' indexes again, to see new versions",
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
    short: 'write the index.yaml that makes a directory a repository',
    long: 'Writes DIR/index.yaml. A web server that serves DIR is then a chart repository.',
    args: [1, 1],
    flags: {
      json: boolFlag('write JSON instead of YAML'),
      merge: stringFlag('also keep the entries of this index file'),
      url: stringFlag('the address at which the charts will be served'),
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
  { use: 'repo', short: 'manage the repositories from which you install charts' },
  [add, index, list, remove, update],
);
