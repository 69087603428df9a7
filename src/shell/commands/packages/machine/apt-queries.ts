/** The read-only commands of `apt` and `apt-cache`. */
import { matchesWildcard } from '../../../../lib/wildcard.ts';
import { formatAptSize } from '../archive.ts';
import type { AptJob } from './apt-transaction.ts';
import type { PackageOffer } from './lists.ts';
import { compareVersions, availableUpgrades, versionsOf } from './resolver.ts';

type Query = (job: AptJob, names: readonly string[]) => string;

/** Returns a package's origin as written in the sources, before any redirect. */
const originOf = ({ from }: PackageOffer): string =>
  `${from.replace('prod-cdn.packages.k8s.io/repositories/isv:/kubernetes:', 'pkgs.k8s.io')} Packages`;

/** Returns each version once, newest first, including an installed one that no source has. */
function versions(job: AptJob, name: string): readonly PackageOffer[] {
  const own = job.installed.get(name);
  return [...job.offers.filter((one) => one.name === name), ...(own === undefined ? [] : [own])]
    .filter((one, i, all) => all.findIndex(({ version }) => version === one.version) === i)
    .sort((a, b) => compareVersions(b.version, a.version));
}

const madison = (job: AptJob, name: string): readonly string[] =>
  versionsOf(job, name).map((one) => `${name.padStart(10)} | ${one.version} | ${originOf(one)}`);

function policy(job: AptJob, name: string): readonly string[] {
  const all = versions(job, name);
  const own = job.installed.get(name);
  if (all[0] === undefined) return [];
  return [
    `${name}:\n  Installed: ${own?.version ?? '(none)'}\n  Candidate: ${all[0].version}\n  Version table:`,
    ...all.flatMap((one) => [
      ` ${one.version === own?.version ? '***' : '   '} ${one.version} ${one === own ? 100 : 500}`,
      ...(one === own ? [] : [`        500 ${originOf(one)}`]),
      ...(one.version === own?.version ? ['        100 /var/lib/dpkg/status'] : []),
    ]),
  ];
}

const show = (job: AptJob, name: string): readonly string[] =>
  versions(job, name).map(
    ({ version, depends, installedSize }) =>
      `Package: ${name}\nVersion: ${version}\nInstalled-Size: ${formatAptSize(installedSize)}\n` +
      (depends.length === 0 ? '' : `Depends: ${depends.join(', ')}\n`),
  );

const list: Query = (job, patterns) => {
  const { installed, offers, words } = job;
  const among = words.has('upgradable')
    ? availableUpgrades(job)
    : [...installed.values(), ...(words.has('installed') ? [] : offers)];
  const lines = [...new Set(among.map(({ name }) => name))]
    .filter(
      (name) => patterns.length === 0 || patterns.some((pattern) => matchesWildcard(name, pattern)),
    )
    .sort()
    .flatMap((name) => versions(job, name).slice(0, words.has('a') ? undefined : 1))
    .map(({ name, version, from }) => {
      const own = installed.get(name);
      const suite = / ([\w-]+)\//.exec(from)?.[1] ?? 'unknown';
      const order = own === undefined ? -1 : compareVersions(version, own.version);
      return order === 0
        ? `${name}/${suite},now ${version} amd64 [installed${own?.isAutomatic ? ',automatic' : ''}]\n`
        : `${name}/${suite} ${version} amd64${order > 0 ? ` [upgradable from: ${own?.version}]` : ''}\n`;
    });
  return `Listing... Done\n${lines.join('')}`;
};

const perPackage =
  (lines: (job: AptJob, name: string) => readonly string[]): Query =>
  (job, names) =>
    names.flatMap((name) => lines(job, name).map((line) => `${line}\n`)).join('');

/** The queries, by verb. */
export const aptQueries = (): ReadonlyMap<string, Query> =>
  new Map([
    ['list', list],
    ['madison', perPackage(madison)],
    ['policy', perPackage(policy)],
    ['show', perPackage(show)],
  ]);
