/**
 * apt's companion tools: `apt-mark`, `apt-cache`, `apt-key`, `add-apt-repository`, `dpkg`, `gpg`.
 */
import { normalizePath, type Process, type Program, take } from '../../../../host/index.ts';
import { failWith, readInput, readOperand } from '../../../command.ts';
import { aptOnMachine } from './apt.ts';
import { installedPackages, recordPackage } from './database.ts';
import { dpkg } from './dpkg.ts';
import { formatFingerprint, isArmoured, parseSigningKeys, withoutArmour } from './keys.ts';
import { legacyKeys } from './sources.ts';
import { aptUpdate } from './update.ts';

const operandsOf = ({ args }: Process): readonly string[] =>
  args.slice(1).filter((word) => !word.startsWith('-'));

const aptMark: Program = {
  name: 'apt-mark',
  *main(process) {
    const [verb = '', ...names] = operandsOf(process);
    const { files } = process.machine;
    const installed = installedPackages(files);
    if (verb === 'showhold') {
      for (const [name, { isHeld }] of installed) if (isHeld) process.print(`${name}\n`);
      return 0;
    }
    if (verb !== 'hold' && verb !== 'unhold') {
      process.printError(`E: Invalid operation ${verb}\n`);
      return 100;
    }
    const unknown = names.find((name) => !installed.has(name));
    if (unknown !== undefined) {
      process.printError(`E: Unable to locate package ${unknown}\nE: No packages found\n`);
      return 100;
    }
    if (process.identity.uid !== 0) {
      process.printError(
        'E: Could not create temporary file for /var/lib/apt/extended_states - mkstemp (13: Permission denied)\n',
      );
      return 100;
    }
    for (const name of names) {
      const one = installed.get(name);
      if (one === undefined) continue;
      const isHeld = verb === 'hold';
      process.print(
        one.isHeld === isHeld
          ? `${name} was already ${isHeld ? 'set on' : 'not on'} hold.\n`
          : isHeld
            ? `${name} set on hold.\n`
            : `Canceled hold on ${name}.\n`,
      );
      recordPackage(files, name, { ...one, isHeld });
    }
    return 0;
  },
};

const aptCache: Program = {
  name: 'apt-cache',
  main: (process) => aptOnMachine(process, 'apt-cache'),
};

const aptKey: Program = {
  name: 'apt-key',
  *main(process) {
    const [verb = '', path] = process.args.slice(1);
    const { files } = process.machine;
    process.printError(
      'Warning: apt-key is deprecated. Manage keyring files in trusted.gpg.d instead (see apt-key(8)).\n',
    );
    if (verb === 'add') {
      if (process.identity.uid !== 0) {
        process.printError('E: This command can only be used by root.\n');
        return 1;
      }
      const text =
        path === undefined ? yield* readInput(process) : yield* readOperand(process, path);
      const key = text !== undefined && isArmoured(text) ? withoutArmour(text) : text;
      if (!key?.includes('public key')) {
        process.printError('gpg: no valid OpenPGP data found.\n');
        return 2;
      }
      files.append(legacyKeys, key);
      process.print('OK\n');
      return 0;
    }
    if (verb !== 'list' && verb !== 'fingerprint') {
      process.printError(`kubarium: apt-key adds and lists keys here: ${verb}\n`);
      return 1;
    }
    for (const { fingerprint, kind, user } of parseSigningKeys(files.read(legacyKeys))) {
      if (!fingerprint.endsWith(path ?? '')) continue;
      const grouped = formatFingerprint(fingerprint).replace(/^(\S{4} ){5}/, '$& ');
      process.print(`pub   ${kind}\n      ${grouped}\nuid           [ unknown] ${user}\n\n`);
    }
    return 0;
  },
};

const addAptRepository: Program = {
  name: 'add-apt-repository',
  *main(process) {
    const line = operandsOf(process).join(' ').trim();
    if (process.identity.uid !== 0) {
      process.printError('Error: must run as root\n');
      return 1;
    }
    const [, options = '', address = '', suite = '', components = ''] =
      /^deb\s+(\[[^\]]*\]\s*)?(\w+:\/\/\S+)\s+(\S+)\s*(.*)$/.exec(line) ?? [];
    if (address === '') {
      process.printError(`ERROR: Unable to handle repository shortcut '${line}'\n`);
      return 1;
    }
    const file = `/etc/apt/sources.list.d/archive_uri-${address.replace(/\/$/, '').replace(/[^A-Za-z0-9-]+/g, '_')}-noble.list`;
    process.print(
      `Repository: '${line}'\nDescription:\nArchive for codename: ${suite} components: ${components.replaceAll(' ', ',')}\n` +
        `More info: ${address}\nAdding repository.\n`,
    );
    if (process.tty !== undefined && !process.args.some((word) => /^(-y|--yes)$/.test(word))) {
      process.print('Press [ENTER] to continue or Ctrl-c to cancel.');
      yield* take(process.stdin);
    }
    process.print(`Adding deb entry to ${file}\nAdding disabled deb-src entry to ${file}\n`);
    process.machine.files.makeDirectory('/etc/apt/sources.list.d');
    process.machine.files.write(
      file,
      `deb ${options}${address} ${suite} ${components}\n# deb-src ${options}${address} ${suite} ${components}\n`,
    );
    return yield* aptUpdate(process, false);
  },
};

const gpg: Program = {
  name: 'gpg',
  *main(process) {
    const words = process.args.slice(1);
    if (!words.some((word) => /^--dearmou?r$/.test(word))) {
      process.printError('kubarium: of gpg only --dearmor is simulated\n');
      return 2;
    }
    const at = words.findIndex((word) => word === '-o' || word === '--output');
    const output = at < 0 ? undefined : normalizePath(words[at + 1] ?? '', process.cwd);
    const inputs = words.filter((word, i) => !word.startsWith('-') && (at < 0 || i !== at + 1));
    const text =
      inputs[0] === undefined ? yield* readInput(process) : yield* readOperand(process, inputs[0]);
    if (text === undefined || !isArmoured(text)) {
      process.printError('gpg: no valid OpenPGP data found.\n');
      return 2;
    }
    if (output === undefined) {
      process.print(withoutArmour(text));
      return 0;
    }
    if (process.files.stat(output) !== undefined && !words.includes('--yes')) {
      process.printError(`gpg: cannot open '/dev/tty': No such device or address\n`);
      return 2;
    }
    const problem = process.files.write(output, withoutArmour(text));
    if (problem === undefined) return 0;
    const why = problem === 'ENOENT' ? 'No such file or directory' : 'Permission denied';
    process.printError(
      `gpg: can't create '${output}': ${why}\ngpg: no valid OpenPGP data found.\n`,
    );
    return failWith(process, `dearmoring failed: ${why}`, 2);
  },
};

export const packageTools: readonly Program[] = [
  aptMark,
  aptCache,
  aptKey,
  addAptRepository,
  dpkg,
  gpg,
];
