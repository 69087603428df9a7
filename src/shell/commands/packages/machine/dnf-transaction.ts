/** Runs a dnf transaction: prints the plan, checks signatures and applies the changes. */
import { type Process, sleep } from '../../../../host/index.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import type { ParsedArgs } from '../../../command.ts';
import { readAnswer } from '../archive.ts';
import { sortPackages } from './database.ts';
import { fetchErrorMessage, type Repo } from './dnf-repos.ts';
import {
  formatDnfSize,
  DnfError,
  fullName,
  plainName,
  progressLine,
  rowFormatter,
  dnfWidth,
} from './dnf-text.ts';
import { formatFingerprint } from './keys.ts';
import { controlField, notSimulatedNotice, type PackageOffer } from './lists.ts';
import { type PackageCatalogue, transactionSizes, type Transaction } from './resolver.ts';
import { importKey, isImported, keyAt } from './rpm.ts';
import { downloadPackage, uninstall, unpackPackage } from './unpack.ts';

/** One run of dnf. */
export interface DnfJob extends PackageCatalogue {
  readonly process: Process;
  readonly words: ParsedArgs;
  readonly repos: readonly Repo[];
  /** The packages that `exclude` hides. */
  readonly excluded: readonly PackageOffer[];
}

/** `upgrade` and `ing` → `Upgrading`. */
const inflected = (verb: string, ending = ''): string =>
  verb.charAt(0).toUpperCase() + (ending === '' ? verb : verb.replace(/e?$/, ending)).slice(1);

/** Groups the packages by action. `more` holds the dependencies that the user did not name. */
function groupsOf({ changes, removals }: Transaction) {
  const offers = (verb: string, isWanted: boolean): readonly PackageOffer[] =>
    sortPackages(
      verb === 'remove'
        ? removals.filter(({ isAutomatic }) => isAutomatic !== isWanted)
        : changes.flatMap((one) =>
            one.kind === verb && one.isWanted === isWanted ? one.offer : [],
          ),
    );
  return ['install', 'upgrade', 'reinstall', 'remove', 'downgrade']
    .map((verb) => ({ verb, named: offers(verb, true), more: offers(verb, false) }))
    .map((group) => ({ ...group, all: sortPackages([...group.named, ...group.more]) }))
    .filter(({ all }) => all.length > 0);
}

function table(transaction: Transaction): string {
  const groups = groupsOf(transaction);
  const cells = (one: PackageOffer) => {
    const isRemoved = transaction.removals.some((other) => other === one);
    const size = formatDnfSize(isRemoved ? one.installedSize : one.size).padStart(5);
    return [` ${one.name}`, 'x86_64', one.version, (isRemoved ? '@' : '') + one.from, size];
  };
  const head = [' Package', 'Arch', 'Version', 'Repository', ' Size'];
  const line = rowFormatter([head, ...groups.flatMap(({ all }) => all.map(cells))]);
  const part = (title: string, offers: readonly PackageOffer[]) =>
    offers.length === 0 ? '' : `${title}:\n${offers.map((one) => line(cells(one))).join('')}`;
  const parts = groups.map(({ verb, named, more }) => {
    const title = inflected(verb, 'ing');
    return (
      part(title, named) + part(`${title}${verb === 'remove' ? ' unused' : ''} dependencies`, more)
    );
  });
  const counts = groups.map(
    ({ verb, all }) => `${inflected(verb)}  ${all.length} Package${all.length === 1 ? '' : 's'}\n`,
  );
  const rule = `${'='.repeat(dnfWidth)}\n`;
  const { fetched, growth } = transactionSizes(transaction);
  return (
    `${rule}${line(head)}${rule}${parts.join('')}\nTransaction Summary\n${rule}${counts.join('')}\n` +
    (fetched > 0
      ? `Total download size: ${formatDnfSize(fetched)}\n`
      : `Freed space: ${formatDnfSize(-growth)}\n`) +
    (growth > 0 ? `Installed size: ${formatDnfSize(growth)}\n` : '')
  );
}

function* confirm({ process, words }: DnfJob): Coroutine<boolean> {
  if (words.has('y') || words.has('assumeno')) return !words.has('assumeno');
  process.print('Is this ok [y/N]: ');
  return /^y(es)?$/i.test((yield* readAnswer(process)) ?? '');
}

/** Imports the repository's keys if rpm lacks the package's signing key. */
function* checkSignature(job: DnfJob, offer: PackageOffer): Coroutine {
  const { process, repos, words } = job;
  const repo = repos.find(({ id }) => id === offer.from);
  if (repo === undefined || !repo.checksSignatures || words.has('nogpgcheck')) return;
  const signer = controlField(
    process.machine.web(`${repo.base}repodata/repomd.xml`) ?? '',
    'Signed-By',
  );
  if (isImported(process, signer)) return;
  for (const url of repo.keyUrls) {
    const key = keyAt(process, url);
    if (key === undefined) throw new DnfError(fetchErrorMessage(process, url));
    if (isImported(process, key.id)) continue;
    process.print(progressLine(repo.name, 1.7));
    process.printError(
      `Importing GPG key 0x${key.fingerprint.slice(-8)}:\n Userid     : "${key.user}"\n` +
        ` Fingerprint: ${formatFingerprint(key.fingerprint)}\n From       : ${url.replace('file://', '')}\n`,
    );
    if (!(yield* confirm(job)))
      throw new DnfError("Didn't install any keys\nError: GPG check FAILED");
    importKey(process, key);
    process.print('Key imported successfully\n');
  }
  if (isImported(process, signer)) return;
  throw new DnfError(
    (repo.keyUrls.length > 0 ? "Import of key(s) didn't help, wrong key(s)?\n" : '') +
      `Public key for ${plainName(offer)}.rpm is not installed\nError: GPG check FAILED`,
  );
}

function* fetchAll(job: DnfJob, transaction: Transaction): Coroutine {
  const { process } = job;
  const { changes } = transaction;
  process.print('Downloading Packages:\n');
  for (const [i, { offer }] of changes.entries()) {
    yield* downloadPackage(process, offer);
    const count = changes.length === 1 ? '' : `(${i + 1}/${changes.length}): `;
    process.print(progressLine(`${count}${plainName(offer)}.rpm`, offer.size));
  }
  process.print(
    `${'-'.repeat(dnfWidth)}\n${progressLine('Total', transactionSizes(transaction).fetched)}`,
  );
  for (const { offer } of changes) yield* checkSignature(job, offer);
}

/** The rpm phase. It does not start or restart any service. */
function* run(process: Process, { changes, removals }: Transaction): Coroutine {
  const replaced = changes.flatMap(({ old }) => old ?? []);
  const all = [...changes.map(({ offer }) => offer), ...replaced, ...removals];
  const line = (verb: string, name: string, count: string) =>
    process.print(
      `${`  ${verb.padEnd(17)}: ${name}`.padEnd(dnfWidth - count.length - 2)} ${count} \n`,
    );
  const step = (verb: string, one: PackageOffer) =>
    line(verb, fullName(one), `${all.indexOf(one) + 1}/${all.length}`);
  process.print(
    'Running transaction check\nTransaction check succeeded.\n' +
      'Running transaction test\nTransaction test succeeded.\nRunning transaction\n',
  );
  line('Preparing', '', '1/1');
  for (const change of changes) {
    yield* sleep(300);
    unpackPackage(process, change);
    step(inflected(change.kind, 'ing'), change.offer);
  }
  for (const one of replaced) step('Cleanup', one);
  for (const one of removals) {
    uninstall(process, one, true);
    step('Erasing', one);
  }
  for (const one of all) step('Verifying', one);
}

/** Runs a transaction, from the summary table to `Complete!`. */
export function* runDnfTransaction(job: DnfJob, transaction: Transaction): Coroutine {
  const { process } = job;
  const groups = groupsOf(transaction);
  process.print('Dependencies resolved.\n');
  if (groups.length === 0) {
    process.print('Nothing to do.\nComplete!\n');
    return;
  }
  process.print(table(transaction));
  const absent = transaction.changes.find(({ offer }) => offer.isAbsent);
  if (absent !== undefined) throw new DnfError(notSimulatedNotice(absent.offer).trimEnd());
  if (!(yield* confirm(job))) throw new DnfError('Operation aborted.');
  if (transaction.changes.length > 0) yield* fetchAll(job, transaction);
  yield* run(process, transaction);
  const done = groups.map(
    ({ verb, all }) =>
      `${inflected(verb, 'ed')}:\n${all.map((one) => `  ${fullName(one)}\n`).join('')}`,
  );
  process.print(`\n${done.join('')}\nComplete!\n`);
}
