/**
 * `dnf` (4.14) and its alias `yum`.
 *
 * Simplified (Packages): `dnf` has no groups, modules, search or history.
 */
import { matchesWildcard } from '../../../../lib/wildcard.ts';
import type { Process, Program } from '../../../../host/index.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import { command, type ParsedArgs, notSimulatedError } from '../../../command.ts';
import { sortPackages, installedPackages } from './database.ts';
import { cacheFolder, fetchErrorMessage, loadOffers, reposFolder, readRepos } from './dnf-repos.ts';
import { DnfError, fullName, plainName, rowFormatter } from './dnf-text.ts';
import { runDnfTransaction, type DnfJob } from './dnf-transaction.ts';
import { missingVersionNotice, type PackageOffer } from './lists.ts';
import {
  compareVersions,
  planInstall,
  planRemoval,
  findOrphans,
  availableUpgrades,
} from './resolver.ts';
import { rpm } from './rpm.ts';
import { claimRoot } from '../../../../host/permissions/privileges.ts';
import { isWrongPackage, leaveOut } from '../missing-packages.ts';
import { noteMissingRepository } from '../../../../host/notes/missing-files.ts';

/**
 * Returns the packages that match a spec (`kubelet`, `kube*`, `kubelet-VERSION-*`), oldest first.
 */
function matchSpec<T extends PackageOffer>(among: Iterable<T>, word: string): readonly T[] {
  const names = (one: PackageOffer) =>
    [fullName(one), plainName(one)]
      .flatMap((whole) => [whole, whole.replace('.x86_64', ''), whole.replace(/-[^-]*$/, '')])
      .concat(one.name, `${one.name}.x86_64`, one.provides);
  return [...among]
    .filter((one) => names(one).some((name) => matchesWildcard(name, word)))
    .sort((a, b) => compareVersions(a.version, b.version));
}

/** Keeps the last package of each name. */
const newest = (offers: readonly PackageOffer[]): readonly PackageOffer[] => [
  ...new Map(offers.map((one) => [one.name, one])).values(),
];

/**
 * `install`, `reinstall`, `upgrade` and `downgrade`, which differ in the versions that they accept.
 */
function* install(job: DnfJob, verb: string, words: readonly string[]): Coroutine {
  const { process, installed } = job;
  const direction = { upgrade: 1, reinstall: 0, downgrade: -1 }[verb];
  const wanted = verb === 'upgrade' && words.length === 0 ? [...availableUpgrades(job)] : [];
  const unknown: string[] = [];
  const order = ({ name, version }: PackageOffer) => {
    const own = installed.get(name);
    return own && Math.sign(compareVersions(version, own.version));
  };
  for (const word of words) {
    const found = matchSpec([...installed.values(), ...job.offers], word);
    const isHidden = matchSpec(job.excluded, word).length > 0;
    if (found.length === 0 && !isHidden && !isWrongPackage(process, 'dnf', word))
      leaveOut(process, word);
    else if (found.length === 0) {
      const why = isHidden ? 'All matches were filtered out by exclude filtering' : 'No match';
      process.print(`${why} for argument: ${word}\n${missingVersionNotice(word)}`);
      unknown.push(word);
    }
    if (verb !== 'install') {
      wanted.push(...newest(matchSpec(job.offers, word).filter((one) => order(one) === direction)));
      continue;
    }
    for (const one of newest(found)) {
      if (order(one) === 0) process.print(`Package ${fullName(one)} is already installed.\n`);
      else wanted.push(one);
    }
  }
  if (unknown.length > 0) throw new DnfError(`Error: Unable to find a match: ${unknown.join(' ')}`);
  const plan = planInstall(job, wanted);
  if ('changes' in plan) return yield* runDnfTransaction(job, plan);
  throw new DnfError(
    'Error: \n Problem: cannot install the best candidate for the job\n' +
      `  - nothing provides ${plan.other} needed by ${fullName(plan.of)} from ${plan.of.from}\n` +
      "(try to add '--skip-broken' to skip uninstallable packages or '--nobest' to use not only best candidate packages)",
  );
}

function* remove(job: DnfJob, words: readonly string[]): Coroutine {
  const named = words.flatMap((word) => {
    const found = matchSpec(job.installed.values(), word);
    if (found.length === 0) job.process.print(`No match for argument: ${word}\n`);
    return found;
  });
  if (named.length === 0 && words.length > 0)
    job.process.printError('No packages marked for removal.\n');
  const removing = planRemoval(job, named);
  const removals = [
    ...removing.map((one) => ({ ...one, isAutomatic: false })),
    ...findOrphans(job, removing),
  ];
  yield* runDnfTransaction(job, { changes: [], removals });
}

function list(job: DnfJob, operands: readonly string[]): void {
  const { process, installed, words } = job;
  const only = ['installed', 'available'].find((one) => words.has(one) || operands[0] === one);
  const patterns = operands.filter((word) => word !== only);
  const found = (among: readonly PackageOffer[]) =>
    sortPackages(
      new Set((patterns.length === 0 ? ['*'] : patterns).flatMap((word) => matchSpec(among, word))),
    );
  const offers = words.has('showduplicates')
    ? found(job.offers)
    : newest(found(job.offers)).filter((one) => installed.get(one.name)?.version !== one.version);
  const rows = (some: readonly PackageOffer[], mark: string) =>
    some.map(({ name, version, from }) => [`${name}.x86_64`, version, mark + from]);
  const installedRows = only === 'available' ? [] : rows(found([...installed.values()]), '@');
  const availableRows = only === 'installed' ? [] : rows(offers, '');
  if (installedRows.length + availableRows.length === 0)
    throw new DnfError('Error: No matching Packages to list');
  const line = rowFormatter([...installedRows, ...availableRows]);
  if (installedRows.length > 0)
    process.print(`Installed Packages\n${installedRows.map(line).join('')}`);
  if (availableRows.length > 0)
    process.print(`Available Packages\n${availableRows.map(line).join('')}`);
}

function addRepo(process: Process, url: string | undefined): void {
  if (url === undefined || !url.endsWith('.repo')) {
    throw new DnfError(
      `kubarium: config-manager simulates only --add-repo URL.repo. Edit the files in ${reposFolder}`,
    );
  }
  process.print(`Adding repo from: ${url}\n`);
  const text = process.machine.web(url);
  if (text === undefined) {
    noteMissingRepository(process, url);
    throw new DnfError(`${fetchErrorMessage(process, url)}\nError: Configuration of repo failed`);
  }
  process.files.write(reposFolder + url.slice(url.lastIndexOf('/')), text);
}

/**
 * Returns the canonical verb. Throws a DnfError if it is unknown, or needs root and the user is
 * not.
 */
function verbOf(process: Process, word: string): string {
  const { program } = process;
  const verb = word.replace(/^update$/, 'upgrade').replace(/^(erase|autoremove)$/, 'remove');
  if (/^(list|repolist|makecache|clean)$/.test(verb)) return verb;
  if (/^((re)?install|(up|down)grade|remove|config-manager)$/.test(verb)) {
    if (claimRoot(process)) return verb;
    throw new DnfError(
      'Error: This command has to be run with superuser privileges (under the root user on most systems).',
    );
  }
  const { name } = program;
  throw new DnfError(
    /^(|help|search|info|group\w*|module|history|provides|check-update|repoquery|localinstall|alias|check|deplist|distro-sync|download|mark|repoinfo|shell|swap|updateinfo|versionlock|whatprovides)$/.test(
      verb,
    )
      ? `kubarium: ${name} simulates only install, reinstall, upgrade, downgrade, remove, list, repolist, makecache, clean and config-manager`
      : `No such command: ${word}. Please use /usr/bin/${name} --help\n` +
          `It could be a ${name.toUpperCase()} plugin command, try: "${name} install 'dnf-command(${word})'"`,
  );
}

function* run(
  process: Process,
  words: ParsedArgs,
  [word = '', ...rest]: readonly string[],
): Coroutine {
  const { files } = process.machine;
  const verb = verbOf(process, word);
  if (verb === 'config-manager') return addRepo(process, words.value('add-repo'));
  if (verb === 'clean') {
    process.print(`${files.list(cacheFolder)?.length ?? 0} files removed\n`);
    return void files.remove(cacheFolder);
  }
  if (rest.length === 0 && /install|downgrade/.test(verb)) {
    const { name } = process.program;
    throw new DnfError(`${name} ${verb}: error: the following arguments are required: PACKAGE`);
  }
  const repos = readRepos(process, words).filter(({ isEnabled }) => isEnabled);
  if (verb === 'repolist') {
    const rows = [['repo id', 'repo name'], ...repos.map(({ id, name }) => [id, name]).sort()];
    return void process.print(rows.map(rowFormatter(rows)).join(''));
  }
  const isLocal = verb === 'remove' || words.has('installed') || rest[0] === 'installed';
  const isRefreshed = verb === 'makecache' || words.has('refresh');
  const lists = yield* loadOffers(process, isLocal ? [] : repos, isRefreshed);
  const job = { ...lists, process, words, repos, installed: installedPackages(files) };
  if (verb === 'makecache') process.print('Metadata cache created.\n');
  else if (verb === 'list') list(job, rest);
  else yield* verb === 'remove' ? remove(job, rest) : install(job, verb, rest);
}

/** @param verb a verb that the program's name implies. */
function dnf(name: string, ...verb: string[]): Program {
  const options = {
    simulated: `add-repo= assumeno available disableexcludes,disableexcludepkgs= disablerepo= enablerepo=
      exclude,x,excludepkgs= installed nogpgcheck refresh setopt= showduplicates y,assumeyes`,
    noEffect: '4 allowerasing b,best enabled nobest nodocs skip-broken',
    noted:
      'all C,cacheonly color= d,debuglevel= e,errorlevel= noautoremove noplugins q,quiet v,verbose',
    unknown: (written: string) => `${name}: error: unrecognized arguments: ${written}`,
  };
  return command(name, options, function* (process, words) {
    const setting = words
      .values('setopt')
      .find((one) => !/^(disable_excludes|install_weak_deps|obsoletes|tsflags)=/.test(one));
    if (setting !== undefined) throw notSimulatedError(`--setopt=${setting}`);
    try {
      yield* run(process, words, [...verb, ...words.operands]);
      return 0;
    } catch (problem) {
      if (!(problem instanceof DnfError)) throw problem;
      process.printError(`${problem.message}\n`);
      return 1;
    }
  });
}

/** The package tools of the Red Hat family. */
export const rpmTools = (): readonly Program[] => [
  dnf('dnf'),
  dnf('yum'),
  dnf('yum-config-manager', 'config-manager'),
  rpm,
];
