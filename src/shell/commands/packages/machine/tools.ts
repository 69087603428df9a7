/**
 * apt's companion tools: `apt-mark`, `apt-cache`, `apt-key`, `add-apt-repository`, `dpkg`, `gpg`.
 */
import { normalizePath, type Program, take } from '../../../../host/index.ts';
import { failWith, readInput, readOperand, command, notSimulatedError } from '../../../command.ts';
import { aptOnMachine } from './apt.ts';
import { installedPackages, recordPackage } from './database.ts';
import { dpkg } from './dpkg.ts';
import { formatFingerprint, isArmoured, parseSigningKeys, withoutArmour } from './keys.ts';
import { legacyKeys } from './sources.ts';
import { aptUpdate } from './update.ts';
import { aptOptions, unknownAptOption } from '../apt-options.ts';
import { claimRoot } from '../../../../host/permissions/privileges.ts';

const aptMark = command(
  'apt-mark',
  { simulated: '', noEffect: 'q,quiet', unknown: unknownAptOption },
  function* (process, { operands }) {
    const [verb = '', ...names] = operands;
    const { files } = process.machine;
    const installed = installedPackages(files);
    if (verb === 'showhold') {
      for (const [name, { isHeld }] of installed) if (isHeld) process.print(`${name}\n`);
      return 0;
    }
    if (/^((show)?(auto|manual|install|remove|purge)|minimize-manual)$/.test(verb))
      throw notSimulatedError(verb, 100);
    if (verb !== 'hold' && verb !== 'unhold') {
      process.printError(`E: Invalid operation ${verb}\n`);
      return 100;
    }
    const unknown = names.find((name) => !installed.has(name));
    if (unknown !== undefined) {
      process.printError(`E: Unable to locate package ${unknown}\nE: No packages found\n`);
      return 100;
    }
    if (!claimRoot(process)) {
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
);

const aptCache = command('apt-cache', aptOptions, aptOnMachine);

const aptKey = command('apt-key', { simulated: '' }, function* (process, { operands }) {
  const [verb = '', path] = operands;
  const { files } = process.machine;
  process.printError(
    'Warning: apt-key is deprecated. Manage keyring files in trusted.gpg.d instead (see apt-key(8)).\n',
  );
  if (verb === 'add') {
    if (!claimRoot(process)) {
      process.printError('E: This command can only be used by root.\n');
      return 1;
    }
    const text = path === undefined ? yield* readInput(process) : yield* readOperand(process, path);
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
    process.printError(
      `kubarium: apt-key ${verb} is not simulated, only add, list and fingerprint\n`,
    );
    return 1;
  }
  for (const { fingerprint, kind, user } of parseSigningKeys(files.read(legacyKeys))) {
    if (!fingerprint.endsWith(path ?? '')) continue;
    const grouped = formatFingerprint(fingerprint).replace(/^(\S{4} ){5}/, '$& ');
    process.print(`pub   ${kind}\n      ${grouped}\nuid           [ unknown] ${user}\n\n`);
  }
  return 0;
});

const addAptRepository = command(
  'add-apt-repository',
  { simulated: 'n,no-update y,yes', noEffect: 'u,update' },
  function* (process, { operands, has }) {
    const line = operands.join(' ').trim();
    if (!claimRoot(process)) {
      process.printError('Error: must run as root\n');
      return 1;
    }
    if (/^(main|universe|restricted|multiverse)$/.test(line)) {
      process.printError("kubarium: all of Ubuntu's simulated packages are already available\n");
      return has('n') ? 0 : yield* aptUpdate(process, false);
    }
    if (/^(ppa|cloud-archive):/.test(line)) throw notSimulatedError(`the repository ${line}`);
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
    if (process.tty !== undefined && !has('y')) {
      process.print('Press [ENTER] to continue or Ctrl-c to cancel.');
      yield* take(process.stdin);
    }
    process.print(`Adding deb entry to ${file}\nAdding disabled deb-src entry to ${file}\n`);
    process.machine.files.makeDirectory('/etc/apt/sources.list.d');
    process.machine.files.write(
      file,
      `deb ${options}${address} ${suite} ${components}\n# deb-src ${options}${address} ${suite} ${components}\n`,
    );
    return has('n') ? 0 : yield* aptUpdate(process, false);
  },
);

const gpg = command(
  'gpg',
  {
    simulated: 'dearmor,dearmour o,output= yes',
    noEffect: 'batch no-default-keyring no-tty q,quiet',
    noted: 'v,verbose',
    unknown: (written) => `gpg: invalid option "${written}"`,
  },
  function* (process, { operands: inputs, has, value }) {
    if (!has('dearmor')) {
      process.printError('kubarium: gpg simulates only --dearmor\n');
      return 2;
    }
    const output = has('o') ? normalizePath(value('o') ?? '', process.cwd) : undefined;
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
    if (process.files.stat(output) !== undefined && !has('yes')) {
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
);

export const packageTools: readonly Program[] = [
  aptMark,
  aptCache,
  aptKey,
  addAptRepository,
  dpkg,
  gpg,
];
