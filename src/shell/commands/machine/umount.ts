/** `umount`, for the NFS mounts of a machine. */
import { Inbox, type Process, normalizePath, take } from '../../../host/index.ts';
import { NfsMountTable, nfsMountsOf } from '../../../host/nfs/mount-table.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';
import { mountsOf, runtimeOf } from '../../../host/runtime/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import {
  command,
  failWith,
  notSimulatedError,
  type ParsedArgs,
  usageError,
} from '../../command.ts';

function* unmount(process: Process, operand: string, { has }: ParsedArgs): Coroutine<number> {
  const { machine, files, cwd } = process;
  const at = files.follow(normalizePath(operand, cwd));
  const mount = nfsMountsOf(machine).findLast((one) => one.at === at || one.device === operand);
  if (mount === undefined) {
    if (mountsOf(process, runtimeOf(machine)).some((one) => one.at === at))
      throw notSimulatedError('unmounting a file system other than NFS');
    const why = files.stat(at) === undefined ? 'no mount point specified' : 'not mounted';
    return failWith(process, `${operand}: ${why}.`, 32);
  }
  if (!claimRoot(process, 'SYS_ADMIN'))
    return failWith(process, `${mount.at}: must be superuser to unmount.`, 32);
  const isBusy = [...machine.processes.values()].some(
    (other) => other.container === undefined && `${other.cwd}/`.startsWith(`${mount.at}/`),
  );
  if (isBusy && !has('l')) {
    process.printError(`umount.${mount.type}: ${mount.at}: device is busy\n`);
    return 16;
  }
  if (!has('l') && !has('f')) {
    const settled = new Inbox<true>();
    mount.session.whenSettled(() => settled.push(true));
    yield* take(settled);
  }
  if (nfsMountsOf(machine).includes(mount)) NfsMountTable.of(machine).remove(mount);
  return 0;
}

export const umount = command(
  'umount',
  { simulated: 'f,force l,lazy' },
  function* (process, words) {
    if (words.operands.length === 0) throw usageError(process, 'bad usage');
    let status = 0;
    for (const operand of words.operands)
      status = (yield* unmount(process, operand, words)) || status;
    return status;
  },
);
