/** `modprobe`, `lsmod` and `rmmod` (kmod 31). */
import {
  kernelRelease,
  loadedModules,
  loadModule,
  modulesPath,
  unloadModule,
} from '../../../host/kernel-facts/index.ts';
import type { Program } from '../../../host/index.ts';
import { command, failWith } from '../../command.ts';

const modprobe = command(
  'modprobe',
  { long: { remove: 'r', all: 'a', quiet: 'q', verbose: 'v' } },
  function* (process, { operands, has }) {
    const { machine, identity } = process;
    const [first] = operands;
    if (first === undefined) return failWith(process, 'ERROR: missing parameters. See -h.');
    for (const name of has('a') || has('r') ? operands : [first]) {
      if (has('r')) {
        if (identity.uid !== 0)
          return failWith(process, `ERROR: could not remove '${name}': Operation not permitted`);
        const problem = unloadModule(machine.files, name);
        if (problem === undefined) continue;
        process.printError(`${problem}\n`);
        return 1;
      }
      if (identity.uid !== 0 && !loadedModules(machine.files).includes(name)) {
        return failWith(process, `ERROR: could not insert '${name}': Operation not permitted`);
      }
      if (loadModule(machine.files, name)) continue;
      return failWith(
        process,
        `FATAL: Module ${name} not found in directory /lib/modules/${kernelRelease(machine.files)}`,
      );
    }
    return 0;
  },
);

const rmmod = command('rmmod', {}, function* (process, { operands }) {
  for (const name of operands) {
    if (!loadedModules(process.machine.files).includes(name)) {
      return failWith(process, `ERROR: Module ${name} is not currently loaded`);
    }
    if (process.identity.uid !== 0)
      return failWith(process, `ERROR: could not remove module ${name}: Operation not permitted`);
    const problem = unloadModule(process.machine.files, name);
    if (problem !== undefined) {
      return failWith(process, problem.replace('modprobe: FATAL', 'ERROR'));
    }
  }
  return 0;
});

const lsmod: Program = {
  name: 'lsmod',
  *main(process) {
    process.print('Module                  Size  Used by\n');
    for (const line of (process.machine.files.read(modulesPath) ?? '').split('\n')) {
      const [name = '', size = '', count, by = ''] = line.split(' ');
      if (name === '') continue;
      const users = by === '-' ? '' : ` ${by.replace(/,$/, '')}`;
      process.print(`${name.padEnd(19)} ${size.padStart(8)}  ${count}${users}\n`);
    }
    return 0;
  },
};

export const moduleCommands = [modprobe, rmmod, lsmod];
