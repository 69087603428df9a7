/** Commands that machines have and containers do not: for the kernel, hostname and firewall. */
import type { Files, Program } from '../../../host/index.ts';
import { loadListedModules, setListedParameters } from '../../../host/kernel-facts/index.ts';
import { appArmorCommands } from './apparmor.ts';
import { grubby, updateGrub } from './boot-loader.ts';
import { updateCaCertificates } from './ca-certificates.ts';
import { dmesg } from './dmesg.ts';
import { firewallCmd } from './firewall-cmd.ts';
import { firewalld } from './firewalld.ts';
import { identityCommands } from './identity.ts';
import { moduleCommands } from './modules.ts';
import { selinuxCommands } from './selinux.ts';
import { swapCommands } from './swap.ts';
import { sysctl } from './sysctl.ts';
import { ufw, ufwInit } from './ufw.ts';
import { userCommands } from './users.ts';
import { command } from '../../command.ts';
import { umount } from './umount.ts';

export const machineCommands: readonly Program[] = [
  ...swapCommands,
  dmesg,
  sysctl,
  ...moduleCommands,
  ...identityCommands,
  ...userCommands,
  ufw,
  umount,
  ...appArmorCommands,
  updateCaCertificates,
  updateGrub,
];

/** The commands that only the Red Hat family has. */
export const redHatCommands: readonly Program[] = [
  firewalld,
  firewallCmd,
  grubby,
  ...selinuxCommands,
];

/**
 * Creates a program that repeats a boot step, so that a change in /etc applies without a reboot.
 */
const bootStepProgram = (name: string, step: (files: Files) => void): Program =>
  command(name, { simulated: '' }, function* ({ files }) {
    step(files);
    return 0;
  });

/** The programs that only systemd units run. */
export const unitPrograms: readonly Program[] = [
  ufwInit,
  bootStepProgram('systemd-modules-load', loadListedModules),
  bootStepProgram('systemd-sysctl', setListedParameters),
];
