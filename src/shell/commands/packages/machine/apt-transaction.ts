/** How apt tells what it is going to do, and how dpkg tells that it does it. */
import { type Process, sleep } from '../../../../host/index.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import type { ParsedArgs } from '../../../command.ts';
import { listed, readAnswer, size } from '../archive.ts';
import { archiveOf, notSimulated } from './lists.ts';
import { type Catalogue, type Change, sizesOf, type Transaction, upgradesIn } from './resolver.ts';
import { download, startUnits, takeAway, unpack } from './unpack.ts';

/** One run of apt. */
export interface AptJob extends Catalogue {
  readonly process: Process;
  readonly words: ParsedArgs;
}

const namesOf = (changes: readonly Change[], kind: Change['kind']): readonly string[] =>
  changes.filter((one) => one.kind === kind).map(({ offer }) => offer.name);

const heldIn = ({ changes, removals }: Transaction): readonly string[] =>
  [...changes.map(({ old }) => old), ...removals].flatMap((one) => (one?.isHeld ? one.name : []));

function summary(job: AptJob, transaction: Transaction): string {
  const { changes, removals } = transaction;
  const names = (kind: Change['kind']) => namesOf(changes, kind);
  const some = (kind: Change['kind'], word: string) =>
    names(kind).length === 0 ? '' : `${names(kind).length} ${word}, `;
  const gone = removals.map(({ name }) => name);
  const more = changes.filter(({ isWanted }) => !isWanted);
  const left = upgradesIn(job).filter(({ name }) => ![...names('upgrade'), ...gone].includes(name));
  return (
    listed('The following additional packages will be installed:', namesOf(more, 'install')) +
    listed('The following packages will be REMOVED:', gone) +
    listed('The following NEW packages will be installed:', names('install')) +
    listed('The following held packages will be changed:', heldIn(transaction)) +
    listed('The following packages will be upgraded:', names('upgrade')) +
    listed('The following packages will be DOWNGRADED:', names('downgrade')) +
    `${names('upgrade').length} upgraded, ${names('install').length} newly installed, ` +
    `${some('reinstall', 'reinstalled')}${some('downgrade', 'downgraded')}` +
    `${gone.length} to remove and ${left.length} not upgraded.\n`
  );
}

/** Tells what is to come, asks when that is more than was asked for, and does it. */
export function* carryOut(job: AptJob, transaction: Transaction): Coroutine<number> {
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
  const [risk, flag] = risks.find(([, name]) => !words.has(`allow-${name}`)) ?? [];
  const refusal =
    words.has('y') && risk !== undefined
      ? `E: ${risk} and -y was used without --allow-${flag}.\n`
      : changes.map(({ offer }) => (offer.isAbsent ? notSimulated(offer) : '')).join('');
  process.printError(refusal);
  if (refusal !== '') return 100;
  const { fetched, growth } = sizesOf(transaction);
  if (fetched > 0) process.print(`Need to get ${size(fetched)} of archives.\n`);
  process.print(
    growth < 0
      ? `After this operation, ${size(-growth)} disk space will be freed.\n`
      : `After this operation, ${growth === 0 ? '0 B' : size(growth)} of additional disk space will be used.\n`,
  );
  const isAsAsked =
    verb === 'install' &&
    risks.length + removals.length === 0 &&
    changes.every((one) => one.isWanted);
  if (!words.has('y') && !isAsAsked) {
    process.print('Do you want to continue? [Y/n] ');
    if (!/^(y.*|)$/i.test((yield* readAnswer(process)) ?? 'n')) {
      process.print('Abort.\n');
      return 1;
    }
  }
  if (fetched > 0) yield* fetchAll(process, changes, fetched);
  for (const one of removals) {
    process.print(`Removing ${one.name} (${one.version}) ...\n`);
    takeAway(process, one, verb === 'purge' || words.has('purge'));
  }
  yield* setUp(process, changes);
  if (changes.length > 0) process.print(afterwards(process, changes));
  return 0;
}

function* fetchAll(process: Process, changes: readonly Change[], kilobytes: number): Coroutine {
  for (const [i, { offer }] of changes.entries()) {
    yield* download(process, offer);
    const what = offer.from.endsWith('amd64') ? `${offer.name} amd64` : offer.name;
    process.print(`Get:${i + 1} ${offer.from} ${what} ${offer.version} [${size(offer.size)}]\n`);
  }
  const seconds = Math.max(1, Math.round(kilobytes / 8_000));
  process.print(`Fetched ${size(kilobytes)} in ${seconds}s (${size(kilobytes / seconds)}/s)\n`);
}

/** dpkg's part: all are unpacked before the first is started. */
export function* setUp(process: Process, changes: readonly Change[]): Coroutine {
  for (const [i, change] of changes.entries()) {
    const { kind, old, offer } = change;
    const { name, version } = offer;
    yield* sleep(200);
    unpack(process, change);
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

/** Triggers, and what needrestart says of services whose programs were replaced. */
function afterwards(process: Process, changes: readonly Change[]): string {
  const units = changes.flatMap(({ old, offer }) => (old ? archiveOf(process, offer).units : []));
  return (
    'Processing triggers for man-db (2.12.0-4build2) ...\n' +
    'Scanning processes...\nScanning linux images...\n\nRunning kernel seems to be up-to-date.\n\n' +
    (units.length === 0
      ? 'No services need to be restarted.'
      : `Restarting services...\n systemctl restart ${units.map((unit) => `${unit}.service`).join(' ')}`) +
    '\n\nNo containers need to be restarted.\n\nNo user sessions are running outdated binaries.\n\n' +
    'No VM guests are running outdated hypervisor (qemu) binaries on this host.\n'
  );
}
