/**
 * `getenforce`, `setenforce` and `sestatus`.
 *
 * Simplified (Firewalls and SELinux; note selinux): You can change the SELinux mode, but SELinux never denies
 * anything.
 */
import type { Files, Program } from '../../../host/index.ts';
import { configuredSelinux, enforcePath } from '../../../host/kernel-facts/index.ts';
import { command, failWith } from '../../command.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';
import { showNote } from '../../../host/notes/not-simulated.ts';

function modeOf(files: Files): string {
  const text = files.read(enforcePath)?.trim();
  return text === undefined ? 'Disabled' : text === '0' ? 'Permissive' : 'Enforcing';
}

const getenforce = command('getenforce', { simulated: '' }, function* (process) {
  process.print(`${modeOf(process.files)}\n`);
  return 0;
});

const setenforce = command(
  'setenforce',
  { simulated: '' },
  function* (process, { operands: [mode = ''] }) {
    if (modeOf(process.files) === 'Disabled') return failWith(process, 'SELinux is disabled');
    if (!/^(0|1|enforcing|permissive)$/i.test(mode)) {
      process.printError('usage:  setenforce [ Enforcing | Permissive | 1 | 0 ]\n');
      return 1;
    }
    if (!claimRoot(process)) {
      return failWith(process, ' security_setenforce() failed:  Permission denied', 2);
    }
    if (/^[1e]/i.test(mode)) showNote(process, 'selinux');
    process.files.write(enforcePath, /^[1e]/i.test(mode) ? '1' : '0');
    return 0;
  },
);

const sestatus = command('sestatus', { simulated: '', noted: 'b v' }, function* (process) {
  const mode = modeOf(process.files).toLowerCase();
  const rows =
    mode === 'disabled'
      ? { 'SELinux status': mode }
      : {
          'SELinux status': 'enabled',
          'SELinuxfs mount': '/sys/fs/selinux',
          'SELinux root directory': '/etc/selinux',
          'Loaded policy name': 'targeted',
          'Current mode': mode,
          'Mode from config file': configuredSelinux(process.files),
          'Policy MLS status': 'enabled',
          'Policy deny_unknown status': 'allowed',
          'Memory protection checking': 'actual (secure)',
          'Max kernel policy version': '33',
        };
  for (const [name, value] of Object.entries(rows))
    process.print(`${`${name}:`.padEnd(32)}${value}\n`);
  return 0;
});

export const selinuxCommands: readonly Program[] = [getenforce, setenforce, sestatus];
