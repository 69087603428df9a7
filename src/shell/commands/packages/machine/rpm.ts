/** `rpm` (4.16): what is installed, and whose signatures count. Simplified: only dnf installs. */
import { normalizePath, type Process } from '../../../../host/index.ts';
import { command } from '../../../command.ts';
import { installedOn } from './database.ts';
import { plainName } from './dnf-text.ts';
import { keyLine, keysIn, type SigningKey } from './keys.ts';
import { archiveOf, type Offer } from './lists.ts';
import { fits } from './resolver.ts';

const keyring = '/var/lib/rpm/pubkeys';

export const isImported = ({ files }: Process, id: string): boolean =>
  keysIn(files.read(keyring)).some((key) => key.id === id);

export const importKey = ({ files }: Process, key: SigningKey): void =>
  void files.append(keyring, keyLine(key));

/** The key at an address, or in a file. */
export const keyAt = ({ machine, files, cwd }: Process, url: string): SigningKey | undefined =>
  keysIn(machine.web(url) ?? files.read(normalizePath(url.replace('file://', ''), cwd)))[0];

function importAll(process: Process, urls: readonly string[]): number {
  for (const url of urls) {
    const key = keyAt(process, url);
    if (key === undefined || process.identity.uid !== 0) {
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
  { long: { query: 'q', all: 'a', list: 'l', file: 'f', requires: 'R', configfiles: 'c' } },
  function* (process, { has, operands }) {
    if (has('import')) return importAll(process, operands);
    if (!has('q') || has('i')) {
      process.printError(
        'kubarium: rpm knows -q with -a, -c, -f, -l and -R, and --import; dnf does the rest\n',
      );
      return 1;
    }
    if (operands.length === 0 && !has('a')) {
      process.printError('rpm: no arguments given for query\n');
      return 1;
    }
    const installed = [...installedOn(process.machine.files).values()];
    const filesOf = (one: Offer) => Object.keys(archiveOf(process, one).files).sort();
    const linesOf = (one: Offer) => {
      if (has('c')) return archiveOf(process, one).settings;
      return has('l') ? filesOf(one) : has('R') ? one.depends : [plainName(one)];
    };
    let missing = 0;
    for (const word of operands.length === 0 ? ['*'] : operands) {
      const found = installed.filter((one) =>
        has('f') ? filesOf(one).includes(normalizePath(word, process.cwd)) : fits(one.name, word),
      );
      for (const line of found.flatMap(linesOf)) process.print(`${line.replace(/\/$/, '')}\n`);
      if (found.length > 0 || has('a')) continue;
      missing += 1;
      process.print(
        has('f')
          ? `file ${word} is not owned by any package\n`
          : `package ${word} is not installed\n`,
      );
    }
    return missing;
  },
);
