/** The variables in /etc/default/grub. */
import type { SettingsDeclaration } from '../../../lib/settings.ts';

export const grubSettings: SettingsDeclaration = {
  program: 'GRUB',
  kind: 'setting',
  source: '/etc/default/grub',
  simulated: 'text GRUB_CMDLINE_LINUX GRUB_CMDLINE_LINUX_DEFAULT GRUB_DEFAULT=0',
  notSimulated: 'text GRUB_*',
};
