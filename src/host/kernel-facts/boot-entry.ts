/**
 * The boot loader's entry: the kernel release and its arguments, which can limit CPUs and memory.
 */
import type { Files, FileTable } from '../files/files.ts';

const entryPath = '/boot/grub/grub.cfg';

export interface BootEntry {
  /** `6.8.0-60-generic`. */
  readonly release: string;
  readonly args: readonly string[];
}

const ubuntuRelease = '6.8.0-60-generic';

/** Returns the boot loader's configuration file. */
export const bootFiles = (release: string, line: string): FileTable => ({
  [entryPath]: `linux /boot/vmlinuz-${release} ${line}\n`,
});

/** Returns the entry for the next boot. The default is Ubuntu's kernel. */
export function bootEntryOf(files: Files): BootEntry {
  const [, release = ubuntuRelease, line = 'root=/dev/sda1 ro'] =
    /vmlinuz-(\S+) (.*)/.exec(files.read(entryPath) ?? '') ?? [];
  return { release, args: line.split(/\s+/) };
}

/** Returns the running kernel's release, like `uname -r`. */
export const kernelRelease = (files: Files): string =>
  files.read('/proc/sys/kernel/osrelease')?.trim() ?? ubuntuRelease;

/** Returns all values of a kernel argument of the form `name=a,b`. */
export const kernelArgValues = ({ args }: BootEntry, name: string): readonly string[] =>
  args.flatMap((arg) => (arg.startsWith(`${name}=`) ? arg.slice(name.length + 1).split(',') : []));

/** Returns the limits set by kernel arguments such as `maxcpus=1` and `mem=1G`. */
export function limitsOf(entry: BootEntry): { cpus: number; memoryBytes: number } {
  const [cpus] = [...kernelArgValues(entry, 'maxcpus'), ...kernelArgValues(entry, 'nr_cpus')];
  const [, amount, unit] =
    /^(\d+)([MG])$/.exec(kernelArgValues(entry, 'mem')[0]?.toUpperCase() ?? '') ?? [];
  return {
    cpus: /^\d+$/.test(cpus ?? '') ? Math.max(1, Number(cpus)) : Infinity,
    memoryBytes: Number(amount) * 2 ** (unit === 'G' ? 30 : 20) || Infinity,
  };
}
