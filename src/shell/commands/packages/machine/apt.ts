/** `apt` and `apt-get` (2.8) on a machine: they install packages from repositories. */
import { matchesWildcard } from '../../../../lib/wildcard.ts';
import type { Process } from '../../../../host/index.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import type { ParsedArgs } from '../../../command.ts';
import { formatAptList } from '../archive.ts';
import { aptQueries } from './apt-queries.ts';
import { type AptJob, runAptTransaction } from './apt-transaction.ts';
import { archiveOf, missingVersionNotice, type PackageOffer } from './lists.ts';
import {
  compareVersions,
  planInstall,
  planRemoval,
  findOrphans,
  availableUpgrades,
  versionsOf,
} from './resolver.ts';
import { readCatalogue, aptUpdate } from './update.ts';
import { refuseUnsimulated } from '../apt-options.ts';
import { claimRoot } from '../../../../host/permissions/privileges.ts';
import { isWrongPackage, leaveOut } from '../missing-packages.ts';

/** Whether a tool is preinstalled on the system. */
const isPreinstalled = (process: Process, offer: PackageOffer): boolean =>
  offer.url === '' &&
  Object.keys(archiveOf(process, offer).files).every((path) => process.files.stat(path));

/** @param asked `NAME` or `NAME=VERSION`. The version may have wildcards. */
function* install(job: AptJob, asked: readonly string[]): Coroutine<number> {
  const { process, installed, words } = job;
  const isReinstall = words.has('reinstall') || words.operands[0] === 'reinstall';
  const wanted: PackageOffer[] = [];
  let problems = '';
  for (const word of asked) {
    const [name = '', version = '*'] = word.split(/=(.*)/s);
    const own = installed.get(name);
    const known = [...versionsOf(job, name), ...(own === undefined ? [] : [own])];
    const offer = known
      .sort((a, b) => compareVersions(b.version, a.version))
      .find((one) => matchesWildcard(one.version, version));
    if (offer === undefined) {
      if (known.length > 0)
        problems += `E: Version '${version}' for '${name}' was not found\n${missingVersionNotice(word)}`;
      else if (!isWrongPackage(process, 'apt', name)) leaveOut(process, name);
      else problems += `E: Unable to locate package ${name}\n`;
    } else if (own === undefined && words.has('only-upgrade')) {
      process.print(`Skipping ${name}, it is not installed and only upgrades are requested.\n`);
    } else if (!isReinstall && (offer.version === own?.version || isPreinstalled(process, offer))) {
      process.print(`${name} is already the newest version (${offer.version}).\n`);
    } else wanted.push(offer);
  }
  process.printError(problems);
  return problems === '' ? yield* resolveAndInstall(job, wanted) : 100;
}

function* resolveAndInstall(job: AptJob, wanted: readonly PackageOffer[]): Coroutine<number> {
  const plan = planInstall(job, wanted);
  if ('changes' in plan) return yield* runAptTransaction(job, plan);
  const why = plan.relation === 'Depends' ? ' but it is not installable' : '';
  job.process.print(
    'Some packages could not be installed. They need packages or versions\n' +
      'that no configured repository offers, or that conflict.\n' +
      'Check the versions that you asked for,\n' +
      'and the packages that are on hold.\n' +
      'These are the details:\n\n' +
      'The following packages have unmet dependencies:\n' +
      ` ${plan.of.name} : ${plan.relation}: ${plan.other}${why}\n`,
  );
  job.process.printError('E: Unable to correct problems, you have held broken packages.\n');
  return 100;
}

function* upgrade(job: AptJob): Coroutine<number> {
  const all = availableUpgrades(job);
  const held = all.map(({ name }) => name).filter((name) => job.installed.get(name)?.isHeld);
  job.process.print(
    `Calculating upgrade... Done\n${formatAptList('The following packages have been kept back:', held)}`,
  );
  return yield* resolveAndInstall(
    job,
    all.filter(({ name }) => !held.includes(name)),
  );
}

function* remove(job: AptJob, patterns: readonly string[]): Coroutine<number> {
  const { process, installed, words } = job;
  const unwanted = patterns.flatMap((pattern) => {
    const found = [...installed.values()].filter(({ name }) => matchesWildcard(name, pattern));
    if (found.length === 0)
      process.print(`Package '${pattern}' is not installed, so not removed\n`);
    return found;
  });
  const removals = planRemoval(job, unwanted);
  if (words.operands[0] === 'autoremove' || words.has('autoremove')) {
    removals.push(...findOrphans(job, removals));
  }
  return yield* runAptTransaction(job, { changes: [], removals });
}

/** Explains why a query prints nothing about a package that may be real. */
function noteMissingPackages(job: AptJob, patterns: readonly string[]): void {
  const { process, installed, offers, words } = job;
  const names = [...installed.keys(), ...offers.map(({ name }) => name)];
  for (const pattern of words.has('installed') ? [] : patterns) {
    if (
      !names.some((name) => matchesWildcard(name, pattern)) &&
      !isWrongPackage(process, 'apt', pattern)
    )
      process.printError(
        `kubarium: only the simulated packages are listed, and ${pattern} is not one\n`,
      );
  }
}

const lock = '/var/lib/dpkg/lock-frontend';

/** Runs `apt`, `apt-get` or `apt-cache`. */
export function* aptOnMachine(process: Process, words: ParsedArgs): Coroutine<number> {
  const { name } = process.program;
  refuseUnsimulated(words);
  const [verb = '', ...names] = words.operands;
  const fail = (text: string) => {
    process.printError(text);
    return 100;
  };
  if (name === 'apt' && process.tty === undefined) {
    process.printError(
      '\nWARNING: apt does not have a stable CLI interface. Use with caution in scripts.\n\n',
    );
  }
  const query = name === 'apt-get' ? undefined : aptQueries().get(verb);
  const changes = /^(update|(re)?install|(auto)?(remove|clean)|purge|(dist-|full-)?upgrade)$/;
  if (query === undefined && (name === 'apt-cache' || !changes.test(verb))) {
    return fail(`E: Invalid operation ${verb}\n`);
  }
  if (verb === 'update') return yield* aptUpdate(process, name === 'apt');
  if (query === undefined && !claimRoot(process)) {
    return fail(
      `E: Could not open lock file ${lock} - open (13: Permission denied)\n` +
        `E: Unable to acquire the dpkg frontend lock (${lock}), are you root?\n`,
    );
  }
  const catalogue = readCatalogue(process);
  if (typeof catalogue === 'string') return fail(catalogue);
  const job = { ...catalogue, process, words };
  if (query !== undefined) {
    process.print(query(job, names));
    noteMissingPackages(job, names);
  }
  if (query !== undefined || verb.endsWith('clean')) return 0;
  process.print(
    'Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done\n',
  );
  if (verb.endsWith('install')) return yield* install(job, names);
  return yield* verb.endsWith('upgrade') ? upgrade(job) : remove(job, names);
}
