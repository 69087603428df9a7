/**
 * `rpm` (4.16): queries installed packages and imports signing keys.
 *
 * Simplified (Packages): `rpm` cannot install packages. Use `dnf`.
 */
import { matchesWildcard } from '../../../../lib/wildcard.ts';
import { normalizePath, type Process } from '../../../../host/index.ts';
import { command } from '../../../command.ts';
import { installedPackages } from './database.ts';
import { plainName } from './dnf-text.ts';
import { keyLine, parseSigningKeys, type SigningKey } from './keys.ts';
import { archiveOf, type PackageOffer } from './lists.ts';
import { claimRoot } from '../../../../host/permissions/privileges.ts';
import { noteMissingRepository } from '../../../../host/notes/missing-files.ts';
import { otherProgramPaths } from '../other-programs.ts';

const keyring = '/var/lib/rpm/pubkeys';

export const isImported = ({ files }: Process, id: string): boolean =>
  parseSigningKeys(files.read(keyring)).some((key) => key.id === id);

export const importKey = ({ files }: Process, key: SigningKey): void =>
  void files.append(keyring, keyLine(key));

/** Reads the key at a URL or in a file. Prints a note if Kubarium lacks the URL. */
export function keyAt(process: Process, url: string): SigningKey | undefined {
  const { machine, files, cwd } = process;
  noteMissingRepository(process, url);
  return parseSigningKeys(
    machine.web(url) ?? files.read(normalizePath(url.replace('file://', ''), cwd)),
  )[0];
}

function importAll(process: Process, urls: readonly string[]): number {
  for (const url of urls) {
    const key = keyAt(process, url);
    if (key === undefined || !claimRoot(process)) {
      process.printError(
        `error: ${url}: ${key ? 'key 1 import failed' : 'import read failed(2)'}.\n`,
      );
      return 1;
    }
    importKey(process, key);
  }
  return 0;
}

export const rpm = command(
  'rpm',
  {
    simulated: 'a,all c,configfiles f,file import l,list q,query quiet R,requires',
    noted: 'last v,verbose',
    unknown: (written) => `rpm: ${written}: unknown option`,
  },
  function* (process, { has, operands }) {
    if (has('import')) return importAll(process, operands);
    if (!has('q')) {
      process.printError(
        'kubarium: rpm simulates only --import, and -q with -a, -c, -f, -l or -R. Use dnf to install.\n',
      );
      return 1;
    }
    if (operands.length === 0 && !has('a')) {
      process.printError('rpm: no arguments given for query\n');
      return 1;
    }
    const installed = [...installedPackages(process.machine.files).values()];
    const filesOf = (one: PackageOffer) =>
      [
        ...Object.keys(archiveOf(process, one).files),
        ...otherProgramPaths(process, one.name),
      ].sort();
    const linesOf = (one: PackageOffer) => {
      if (has('c')) return archiveOf(process, one).settings;
      return has('l') ? filesOf(one) : has('R') ? one.depends : [plainName(one)];
    };
    const print = (text: string) => process.print(has('quiet') ? '' : text);
    let missing = 0;
    for (const word of operands.length === 0 ? ['*'] : operands) {
      const found = installed.filter((one) =>
        has('f')
          ? filesOf(one).includes(normalizePath(word, process.cwd))
          : matchesWildcard(one.name, word),
      );
      for (const line of found.flatMap(linesOf)) print(`${line.replace(/\/$/, '')}\n`);
      if (found.length > 0 || has('a')) continue;
      missing += 1;
      print(
        has('f')
          ? `file ${word} is not owned by any package\n`
          : `package ${word} is not installed\n`,
      );
    }
    return missing;
  },
);
