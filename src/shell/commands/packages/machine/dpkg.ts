/** `dpkg` (1.22): lists installed packages and their files, and installs a .deb file. */
import { matchesWildcard } from '../../../../lib/wildcard.ts';
import { normalizePath, type Process } from '../../../../host/index.ts';
import type { Coroutine } from '../../../../kernel/index.ts';
import { unpackAndConfigure } from './apt-transaction.ts';
import { type InstalledPackage, installedPackages, statusText } from './database.ts';
import { archiveOf, readOffer } from './lists.ts';
import { planInstall } from './resolver.ts';
import { command } from '../../../command.ts';
import { claimRoot, isRestricted } from '../../../../host/permissions/privileges.ts';
import { otherProgramPaths } from '../other-programs.ts';

function table(rows: readonly InstalledPackage[]): string {
  const wide = Math.max(14, ...rows.map(({ name }) => name.length));
  const long = Math.max(14, ...rows.map(({ version }) => version.length));
  const line = ({ name, version, isHeld }: InstalledPackage) =>
    `${isHeld ? 'h' : 'i'}i  ${name.padEnd(wide)} ${version.padEnd(long)} amd64\n`;
  return (
    'Desired=Unknown/Install/Remove/Purge/Hold\n' +
    '| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend\n' +
    '|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)\n' +
    `||/ ${'Name'.padEnd(wide)} ${'Version'.padEnd(long)} Architecture\n` +
    `+++-${'='.repeat(wide)}-${'='.repeat(long)}-============\n${rows.map(line).join('')}`
  );
}

/** Installs a .deb file without fetching dependencies. Returns an error message on failure. */
function* install(process: Process, path: string): Coroutine<string | undefined> {
  if (!claimRoot(process)) return 'dpkg: error: requested operation requires superuser privilege';
  const text = process.files.read(normalizePath(path, process.cwd));
  if (text === undefined)
    return `dpkg: error: cannot access archive '${path}': No such file or directory`;
  const control = /^\{"control":"([^"]*)"/.exec(text)?.[1]?.replaceAll('\\n', '\n');
  if (control === undefined) return `dpkg-deb: error: '${path}' is not a Debian format archive`;
  const offer = readOffer(control, path);
  if (offer.isAbsent) return `kubarium: ${offer.name} ${offer.version} is not simulated`;
  const plan = planInstall({ installed: installedPackages(process.machine.files), offers: [] }, [
    offer,
  ]);
  if (!('changes' in plan)) {
    return (
      `dpkg: dependency problems prevent configuration of ${offer.name}:\n` +
      ` ${offer.name} depends on ${plan.other}; however:\n  Package ${plan.other} is not installed.`
    );
  }
  const [conflicting] = plan.removals;
  if (conflicting !== undefined) {
    return `dpkg: regarding ${path} containing ${offer.name}:\n ${offer.name} conflicts with ${conflicting.name}`;
  }
  yield* unpackAndConfigure(process, plan.changes);
  return undefined;
}

export const dpkg = command(
  'dpkg',
  {
    simulated: 'get-selections i,install l,list L,listfiles print-architecture s,status',
    noEffect: 'no-pager',
    unknown: (written) => `dpkg: error: unknown option ${written}`,
  },
  function* (process, { operands: names, has }) {
    const print = (text: string) => {
      process.print(text);
      return 0;
    };
    const fail = (text: string, code = 1) => {
      process.printError(`${text}\n`);
      return code;
    };
    if (has('print-architecture')) return print('amd64\n');
    if (has('i')) {
      for (const path of names) {
        const problem = yield* install(process, path);
        if (problem !== undefined) return fail(problem, isRestricted(process) ? 2 : 1);
      }
      return 0;
    }
    const found = [...installedPackages(process.machine.files).values()].filter(
      ({ name }) => names.length === 0 || names.some((pattern) => matchesWildcard(name, pattern)),
    );
    if (has('l') || has('get-selections')) {
      if (found.length === 0) return fail(`dpkg-query: no packages found matching ${names[0]}`);
      const selection = (one: InstalledPackage) =>
        `${one.name}\t\t\t\t\t${one.isHeld ? 'hold' : 'install'}\n`;
      return print(has('get-selections') ? found.map(selection).join('') : table(found));
    }
    if (!has('L') && !has('s')) {
      return fail('dpkg: error: need an action option', 2);
    }
    if (found.length === 0) return fail(`dpkg-query: package '${names[0]}' is not installed`);
    if (has('s')) {
      return print(
        found
          .map(statusText)
          .join('\n')
          .replace(/^(Origin|Filename|Auto-).*\n/gm, ''),
      );
    }
    const paths = found.flatMap((one) =>
      [
        ...Object.keys(archiveOf(process, one).files),
        ...otherProgramPaths(process, one.name),
      ].sort(),
    );
    return print(paths.map((path) => `${normalizePath(path)}\n`).join(''));
  },
);
