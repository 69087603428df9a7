/** Commands that set the kernel's boot arguments: Ubuntu's `update-grub` and Red Hat's `grubby`. */
import type { Process } from '../../../host/index.ts';
import { bootEntryOf, bootFiles } from '../../../host/kernel-facts/index.ts';
import { reportNotSimulated } from '../../../host/notes/not-simulated.ts';
import { grubSettings } from './grub-settings.ts';
import { readEnvironmentFile } from '../../../host/systemd/unit-file.ts';
import { command, failWith } from '../../command.ts';
import { claimRoot } from '../../../host/permissions/privileges.ts';

function writeEntry({ files }: Process, words: readonly (string | undefined)[]): void {
  const table = bootFiles(bootEntryOf(files).release, words.filter(Boolean).join(' '));
  files.makeDirectory('/boot/grub');
  for (const [path, text] of Object.entries(table)) files.write(path, text);
}

export const updateGrub = command('update-grub', { simulated: '' }, function* (process) {
  if (!claimRoot(process)) {
    process.printError('grub-mkconfig: You must run this as root\n');
    return 1;
  }
  const settings = readEnvironmentFile(process.files.read('/etc/default/grub') ?? '');
  reportNotSimulated(process, grubSettings, settings);
  const { release, args: words } = bootEntryOf(process.files);
  const own = ['GRUB_CMDLINE_LINUX', 'GRUB_CMDLINE_LINUX_DEFAULT'].map((name) =>
    settings.get(name),
  );
  writeEntry(process, [words[0], 'ro', ...own]);
  process.printError(
    "Sourcing file `/etc/default/grub'\nGenerating grub configuration file ...\n" +
      `Found linux image: /boot/vmlinuz-${release}\nFound initrd image: /boot/initrd.img-${release}\ndone\n`,
  );
  return 0;
});

export const grubby = command(
  'grubby',
  { simulated: 'args= info= remove-args= update-kernel=' },
  function* (process, { has, value }) {
    const { release, args: words } = bootEntryOf(process.files);
    if (!claimRoot(process)) return failWith(process, '/boot/loader/entries: Permission denied');
    if (has('info')) {
      process.print(
        `index=0\nkernel="/boot/vmlinuz-${release}"\nargs="${words.slice(1).join(' ')}"\n`,
      );
      return 0;
    }
    if (!has('update-kernel')) return failWith(process, 'no action specified');
    const added = value('args')?.split(/\s+/) ?? [];
    const nameOf = (word: string) => word.split('=')[0];
    const gone = [...added, ...(value('remove-args')?.split(/\s+/) ?? [])].map(nameOf);
    writeEntry(process, [...words.filter((word) => !gone.includes(nameOf(word))), ...added]);
    return 0;
  },
);
