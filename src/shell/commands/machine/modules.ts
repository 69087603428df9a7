/** `modprobe`, `lsmod` and `rmmod` (kmod 31). */
import {
  kernelRelease,
  loadedModules,
  loadModule,
  modulesPath,
  unloadModule,
} from '../../../host/kernel-facts/index.ts';
import { command, failWith } from '../../command.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';

const folderOf = (name: string): string =>
  ({
    br_netfilter: 'net/bridge',
    bridge: 'net/bridge',
    overlay: 'fs/overlayfs',
    vxlan: 'drivers/net/vxlan',
  })[name] ?? (name.startsWith('ip_vs') ? 'net/netfilter/ipvs' : 'net/netfilter');

const modprobe = command(
  'modprobe',
  { simulated: 'a,all first-time q,quiet r,remove v,verbose' },
  function* (process, { operands, has }) {
    const { machine } = process;
    const [first] = operands;
    if (first === undefined) return failWith(process, 'ERROR: missing parameters. See -h.');
    for (const name of has('a') || has('r') ? operands : [first]) {
      if (has('r')) {
        if (!claimRoot(process))
          return failWith(process, `ERROR: could not remove '${name}': Operation not permitted`);
        const problem = unloadModule(machine.files, name);
        if (problem === undefined && has('v')) process.print(`rmmod ${name}\n`);
        if (problem === undefined) continue;
        process.printError(`${problem}\n`);
        return 1;
      }
      if (!loadedModules(machine.files).includes(name) && !claimRoot(process)) {
        return failWith(process, `ERROR: could not insert '${name}': Operation not permitted`);
      }
      const isNew = !loadedModules(machine.files).includes(name);
      if (!isNew && has('first-time'))
        return failWith(process, `ERROR: could not insert '${name}': Module already in kernel`);
      if (loadModule(machine.files, name)) {
        if (has('v') && isNew)
          process.print(
            `insmod /lib/modules/${kernelRelease(machine.files)}/kernel/${folderOf(name)}/${name}.ko.zst \n`,
          );
        continue;
      }
      if (has('q')) return 1;
      failWith(
        process,
        `FATAL: Module ${name} not found in directory /lib/modules/${kernelRelease(machine.files)}`,
      );
      // These became part of nf_conntrack and nf_nat, so a real kernel lacks them too.
      if (!/^nf_(conntrack|nat)_ipv[46]$/.test(name))
        process.printError(
          'kubarium: only the kernel modules that cluster guides load are simulated\n',
        );
      return 1;
    }
    return 0;
  },
);

const rmmod = command('rmmod', { simulated: '' }, function* (process, { operands }) {
  for (const name of operands) {
    if (!loadedModules(process.machine.files).includes(name)) {
      return failWith(process, `ERROR: Module ${name} is not currently loaded`);
    }
    if (!claimRoot(process))
      return failWith(process, `ERROR: could not remove module ${name}: Operation not permitted`);
    const problem = unloadModule(process.machine.files, name);
    if (problem !== undefined) {
      return failWith(process, problem.replace('modprobe: FATAL', 'ERROR'));
    }
  }
  return 0;
});

const lsmod = command('lsmod', { simulated: '' }, function* (process) {
  process.print('Module                  Size  Used by\n');
  for (const line of (process.machine.files.read(modulesPath) ?? '').split('\n')) {
    const [name = '', size = '', count, by = ''] = line.split(' ');
    if (name === '') continue;
    const users = by === '-' ? '' : ` ${by.replace(/,$/, '')}`;
    process.print(`${name.padEnd(19)} ${size.padStart(8)}  ${count}${users}\n`);
  }
  return 0;
});

export const moduleCommands = [modprobe, rmmod, lsmod];
