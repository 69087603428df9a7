/** dnf's repositories: the files in /etc/yum.repos.d, and their cached metadata. */
import { matchesWildcard } from '../../../../lib/wildcard.ts';
import { type Process, sleep } from '../../../../host/index.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import { formatDate } from '../../date-format.ts';
import { DnfError, progressLine } from './dnf-text.ts';
import { controlField, type PackageOffer, readOffer, readPackageList } from './lists.ts';
import { downloadMs } from './unpack.ts';
import type { ParsedArgs } from '../../../command.ts';
import { noteMissingRepository } from '../../../../host/notes/missing-files.ts';
import { hasCorrection } from '../../../../lib/corrections.ts';

export const reposFolder = '/etc/yum.repos.d';
export const cacheFolder = '/var/cache/dnf';

/** A section of a `.repo` file, with the command line's overrides applied. */
export interface Repo {
  readonly id: string;
  readonly name: string;
  /** The base URL with a trailing slash, or empty if the file has none. */
  readonly base: string;
  readonly isEnabled: boolean;
  readonly checksSignatures: boolean;
  readonly keyUrls: readonly string[];
  readonly excludes: readonly string[];
}

type Section = Map<string, string>;

/** Parses an INI file into sections, or returns undefined. An indented line continues a value. */
function readIni(text: string): Map<string, Section> | undefined {
  const sections = new Map<string, Section>();
  let section: Section | undefined;
  const lines = text
    .replace(/^\s*[#;].*/gm, '')
    .replace(/\n[ \t]+(?=\S)/g, ' ')
    .replaceAll('$releasever', '9')
    .replaceAll('$basearch', 'x86_64')
    .replaceAll('$contentdir', 'pub/rocky')
    .split('\n');
  for (const line of lines.map((one) => one.trim()).filter(Boolean)) {
    const [, name, key, value = ''] = /^\[([^\]]+)\]$|^([^=]+?)\s*=\s*(.*)$/.exec(line) ?? [];
    if (name !== undefined) sections.set(name, (section = new Map()));
    else if (key === undefined || section === undefined) return undefined;
    else section.set(key, value);
  }
  return sections;
}

const wordsOf = (text = ''): readonly string[] => text.split(/[\s,]+/).filter(Boolean);
const isOn = (text = '1'): boolean => /^(1|true|yes|on)$/i.test(text);

/** Reads all repositories from the `.repo` files. */
export function readRepos(process: Process, words: ParsedArgs): readonly Repo[] {
  const { files, web } = process.machine;
  const main = readIni(files.read('/etc/dnf/dnf.conf') ?? '')?.get('main');
  const optionValues = (name: string) => words.values(name).flatMap((value) => wordsOf(value));
  const lifted = [
    ...optionValues('disableexcludes'),
    ...words.values('setopt').flatMap((one) => wordsOf(/^disable_excludes=(.*)/.exec(one)?.[1])),
  ];
  const excluded = (id: string, section: Section | undefined) =>
    lifted.includes(id) || lifted.includes('all')
      ? []
      : wordsOf(section?.get('exclude') ?? section?.get('excludepkgs'));
  const isNamed = (id: string, option: string) =>
    optionValues(option).some((one) => matchesWildcard(id, one));
  const names = (files.list(reposFolder) ?? []).filter((name) => name.endsWith('.repo'));
  return names.flatMap((file) => {
    const path = `${reposFolder}/${file}`;
    const sections = readIni(files.read(path) ?? '');
    if (sections === undefined)
      process.printError(`Warning: failed loading '${path}', skipping.\n`);
    return [...(sections ?? [])].map(([id, section]) => {
      const [base = ''] = wordsOf(section.get('baseurl') ?? web(section.get('mirrorlist') ?? ''));
      return {
        id,
        name: section.get('name') ?? id,
        base: base.replace(/[^/]$/, '$&/'),
        isEnabled:
          isNamed(id, 'enablerepo') ||
          (isOn(section.get('enabled')) && !isNamed(id, 'disablerepo')),
        checksSignatures: isOn(section.get('gpgcheck') ?? main?.get('gpgcheck')),
        keyUrls: wordsOf(section.get('gpgkey')),
        excludes: [...excluded(id, section), ...excluded('main', main), ...optionValues('exclude')],
      };
    });
  });
}

/** Returns librepo's error message for a URL that cannot be fetched. */
export function fetchErrorMessage({ machine }: Process, url: string): string {
  if (url.startsWith('file:')) {
    return `Curl error (37): Couldn't read a file:// file for ${url} [Couldn't open file ${url.slice(7)}]`;
  }
  const host = /\/\/([^/:]+)/.exec(url)?.[1] ?? url;
  const { ip, problem } = machine.reach(host);
  if (ip === undefined) {
    return `Curl error (6): Couldn't resolve host name for ${url} [Could not resolve host: ${host}]`;
  }
  if (problem === 'timeout') return `Curl error (28): Timeout was reached for ${url}`;
  if (problem === 'refused') return `Curl error (7): Couldn't connect to server for ${url}`;
  return `Status code: ${host === 'pkgs.k8s.io' ? 403 : 404} for ${url} (IP: ${ip})`;
}

/** The cache path includes the base URL, so that a changed URL fetches new metadata. */
const cachePath = ({ id, base }: Repo): string =>
  `${cacheFolder}/${`${id}-${base}`.replace(/\W+/g, '-')}primary`;

function* fetchList(process: Process, repo: Repo): Coroutine {
  const { files, web, reach } = process.machine;
  const { id, name, base } = repo;
  if (base === '') throw new DnfError(`Error: Cannot find a valid baseurl for repo: ${id}`);
  const url = `${base}repodata/repomd.xml`;
  const head = reach(url.split('/')[2] ?? '').problem === undefined ? web(url) : undefined;
  const kilobytes = Number(controlField(head ?? '', 'Sizes').split(' ')[1] ?? 0);
  yield* sleep(downloadMs(kilobytes));
  process.print(progressLine(name, kilobytes));
  if (head === undefined) {
    noteMissingRepository(process, url);
    throw new DnfError(
      `Errors during downloading metadata for repository '${id}':\n  - ${fetchErrorMessage(process, url)}\n` +
        `Error: Failed to download metadata for repo '${id}': Cannot download repomd.xml: ` +
        'Cannot download repodata/repomd.xml: All mirrors were tried',
    );
  }
  files.makeDirectory(cacheFolder);
  files.write(cachePath(repo), web(`${base}repodata/primary.xml`) ?? '');
}

/** Returns a package without an archive. Its only files are those of other-programs.ts. */
const httpdTools = ({ id }: Repo): PackageOffer => ({
  ...readOffer('', id),
  name: 'httpd-tools',
  version: '2.4.62-4.el9',
  size: 79,
  installedSize: 199,
});

/** Returns the available packages and those that `exclude` hides. Fetches missing metadata. */
export function* loadOffers(
  process: Process,
  repos: readonly Repo[],
  isRefreshed: boolean,
): Coroutine<{ offers: readonly PackageOffer[]; excluded: readonly PackageOffer[] }> {
  const { files, site } = process.machine;
  const missing = repos.filter((repo) => isRefreshed || files.read(cachePath(repo)) === undefined);
  for (const repo of missing) yield* fetchList(process, repo);
  if (missing.length === 0 && repos.length > 0) {
    const at = Math.max(...repos.map((repo) => files.writtenAt(cachePath(repo))));
    const age = `${Math.floor((site.clock - at) / 3_600_000)}:${formatDate(site.clock - at, '%M:%S')}`;
    const day = formatDate(at, '%a %b %e %H:%M:%S %Y');
    process.print(`Last metadata expiration check: ${age} ago on ${day}.\n`);
  }
  const offers: PackageOffer[] = [];
  const excluded: PackageOffer[] = [];
  for (const repo of repos) {
    const listed = readPackageList(files.read(cachePath(repo)) ?? '', repo.id, repo.base);
    const hasTools = repo.id === 'appstream' && hasCorrection(process.machine, 'packagePrograms');
    for (const offer of hasTools ? [...listed, httpdTools(repo)] : listed) {
      (repo.excludes.some((pattern) => matchesWildcard(offer.name, pattern))
        ? excluded
        : offers
      ).push(offer);
    }
  }
  return { offers, excluded };
}
