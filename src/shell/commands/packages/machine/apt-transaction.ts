/** Runs an apt transaction, with the output of apt and dpkg. */
import { type Process, sleep } from '../../../../host/index.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import type { ParsedArgs } from '../../../command.ts';
import { formatAptList, readAnswer, formatAptSize } from '../archive.ts';
import { archiveOf, notSimulatedNotice } from './lists.ts';
import {
  type PackageCatalogue,
  type PackageChange,
  transactionSizes,
  type Transaction,
  availableUpgrades,
} from './resolver.ts';
import { downloadPackage, startUnits, uninstall, unpackPackage } from './unpack.ts';
import { assumesYes } from '../apt-options.ts';

/** One run of apt. */
export interface AptJob extends PackageCatalogue {
  readonly process: Process;
  readonly words: ParsedArgs;
}

const namesOf = (
  changes: readonly PackageChange[],
  kind: PackageChange['kind'],
): readonly string[] => changes.filter((one) => one.kind === kind).map(({ offer }) => offer.name);

const heldIn = ({ changes, removals }: Transaction): readonly string[] =>
  [...changes.map(({ old }) => old), ...removals].flatMap((one) => (one?.isHeld ? one.name : []));

function summary(job: AptJob, transaction: Transaction): string {
  const { changes, removals } = transaction;
  const names = (kind: PackageChange['kind']) => namesOf(changes, kind);
  const some = (kind: PackageChange['kind'], word: string) =>
    names(kind).length === 0 ? '' : `${names(kind).length} ${word}, `;
  const removed = removals.map(({ name }) => name);
  const more = changes.filter(({ isWanted }) => !isWanted);
  const left = availableUpgrades(job).filter(
    ({ name }) => ![...names('upgrade'), ...removed].includes(name),
  );
  return (
    formatAptList(
      'The following additional packages will be installed:',
      namesOf(more, 'install'),
    ) +
    formatAptList('The following packages will be REMOVED:', removed) +
    formatAptList('The following NEW packages will be installed:', names('install')) +
    formatAptList('The following held packages will be changed:', heldIn(transaction)) +
    formatAptList('The following packages will be upgraded:', names('upgrade')) +
    formatAptList('The following packages will be DOWNGRADED:', names('downgrade')) +
    `${names('upgrade').length} upgraded, ${names('install').length} newly installed, ` +
    `${some('reinstall', 'reinstalled')}${some('downgrade', 'downgraded')}` +
    `${removed.length} to remove and ${left.length} not upgraded.\n`
  );
}

/** Prints the plan, asks for confirmation if it does more than was requested, and applies it. */
export function* runAptTransaction(job: AptJob, transaction: Transaction): Coroutine<number> {
  const { process, words } = job;
  const { changes, removals } = transaction;
  const [verb] = words.operands;
  process.print(summary(job, transaction));
  if (changes.length + removals.length === 0 || words.has('s')) return 0;
  const risks = [
    ...(namesOf(changes, 'downgrade').length > 0
      ? [['Packages were downgraded', 'downgrades']]
      : []),
    ...(heldIn(transaction).length > 0
      ? [['Held packages were changed', 'change-held-packages']]
      : []),
  ];
  const [risk, flag] =
    risks.find(([, name]) => !words.has(`allow-${name}`) && !words.has('force-yes')) ?? [];
  const refusal =
    assumesYes(words) && risk !== undefined
      ? `E: ${risk} and -y was used without --allow-${flag}.\n`
      : changes.map(({ offer }) => (offer.isAbsent ? notSimulatedNotice(offer) : '')).join('');
  process.printError(refusal);
  if (refusal !== '') return 100;
  const { fetched, growth } = transactionSizes(transaction);
  if (fetched > 0) process.print(`Need to get ${formatAptSize(fetched)} of archives.\n`);
  process.print(
    growth < 0
      ? `After this operation, ${formatAptSize(-growth)} disk space will be freed.\n`
      : `After this operation, ${growth === 0 ? '0 B' : formatAptSize(growth)} of additional disk space will be used.\n`,
  );
  const isAsAsked =
    verb === 'install' &&
    risks.length + removals.length === 0 &&
    changes.every((one) => one.isWanted);
  if (!assumesYes(words) && !isAsAsked) {
    process.print('Do you want to continue? [Y/n] ');
    if (!/^(y.*|)$/i.test((yield* readAnswer(process)) ?? 'n')) {
      process.print('Abort.\n');
      return 1;
    }
  }
  if (fetched > 0) yield* fetchAll(process, changes, fetched);
  for (const one of removals) {
    process.print(`Removing ${one.name} (${one.version}) ...\n`);
    uninstall(process, one, verb === 'purge' || words.has('purge'));
  }
  yield* unpackAndConfigure(process, changes);
  if (changes.length > 0) process.print(postInstallOutput(process, changes));
  return 0;
}

function* fetchAll(
  process: Process,
  changes: readonly PackageChange[],
  kilobytes: number,
): Coroutine {
  for (const [i, { offer }] of changes.entries()) {
    yield* downloadPackage(process, offer);
    const what = offer.from.endsWith('amd64') ? `${offer.name} amd64` : offer.name;
    process.print(
      `Get:${i + 1} ${offer.from} ${what} ${offer.version} [${formatAptSize(offer.size)}]\n`,
    );
  }
  const seconds = Math.max(1, Math.round(kilobytes / 8_000));
  process.print(
    `Fetched ${formatAptSize(kilobytes)} in ${seconds}s (${formatAptSize(kilobytes / seconds)}/s)\n`,
  );
}

/** The dpkg phase: unpacks all packages, then configures each. */
export function* unpackAndConfigure(
  process: Process,
  changes: readonly PackageChange[],
): Coroutine {
  for (const [i, change] of changes.entries()) {
    const { kind, old, offer } = change;
    const { name, version } = offer;
    yield* sleep(200);
    unpackPackage(process, change);
    if (kind === 'downgrade') {
      process.printError(`dpkg: warning: downgrading ${name} from ${old?.version} to ${version}\n`);
    }
    process.print(
      (old === undefined ? `Selecting previously unselected package ${name}.\n` : '') +
        (i === 0
          ? '(Reading database ... 85319 files and directories currently installed.)\n'
          : '') +
        `Preparing to unpack .../${name}_${version.replace(':', '%3a')}_amd64.deb ...\n` +
        `Unpacking ${name} (${version}) ${old === undefined ? '' : `over (${old.version}) `}...\n`,
    );
  }
  for (const { offer } of changes) {
    yield* sleep(100);
    process.print(`Setting up ${offer.name} (${offer.version}) ...\n${startUnits(process, offer)}`);
  }
}

/** Returns the output of triggers, and of needrestart for services whose programs were replaced. */
function postInstallOutput(process: Process, changes: readonly PackageChange[]): string {
  const replaced = changes.flatMap(({ old, offer }) => (old ? archiveOf(process, offer) : []));
  const section = (title: string, isDeferred: boolean): string[] => {
    const names = replaced
      .filter(({ isOnlyEnabled = false }) => isOnlyEnabled === isDeferred)
      .flatMap(({ units }) => units.map((unit) => `${unit}.service`));
    return names.length === 0 ? [] : [`${title}\n systemctl restart ${names.join(' ')}`];
  };
  const services = [
    ...section('Restarting services...', false),
    ...section('Service restarts being deferred:', true),
  ];
  return (
    'Processing triggers for man-db (2.12.0-4build2) ...\n' +
    'Scanning processes...\nScanning linux images...\n\nRunning kernel seems to be up-to-date.\n\n' +
    (services.join('\n\n') || 'No services need to be restarted.') +
    '\n\nNo containers need to be restarted.\n\nNo user sessions are running outdated binaries.\n\n' +
    'No VM guests are running outdated hypervisor (qemu) binaries on this host.\n'
  );
}
