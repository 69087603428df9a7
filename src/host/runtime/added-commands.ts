/** The commands and paths that base images have since the correction `commandNames`. */
import type { Machine } from '../machine.ts';
import type { Programs } from './executables.ts';
import type { Image } from './image.ts';
import { hasCorrection } from '../../lib/corrections.ts';

/** The paths, by a program that identifies the system. The first that an image has counts. */
const pathsBySystem: Readonly<Record<string, string>> = {
  '/sbin/apk': `/usr/bin/ash /bin/dmesg /bin/fgrep /usr/sbin/killall5 /usr/sbin/chroot /sbin/arp /sbin/ifconfig
    /sbin/ip /sbin/route /sbin/sysctl`,
  '/bin/ash': '/bin/dmesg /bin/fgrep /bin/killall5',
  '/usr/bin/apt': `/bin/dash /usr/bin/dash /bin/fgrep /usr/bin/fgrep /sbin/killall5 /usr/sbin/killall5
    /usr/sbin/chroot /bin/dmesg /usr/bin/dmesg`,
  '/usr/bin/yum': '/bin/fgrep /usr/bin/fgrep /usr/sbin/chroot',
};

/** The other programs of the package procps, for an image that has its `top`. */
const procpsPaths = ['/usr/bin/pgrep', '/usr/bin/pkill', '/usr/bin/uptime', '/usr/bin/watch'];

const cache = new WeakMap<Programs, Programs>();

/** Returns the programs of an image's containers, by path. */
export function containerPrograms(image: Image, machine: Machine): Programs {
  const { programs } = image;
  if (!hasCorrection(machine, 'commandNames')) return programs;
  const known = cache.get(programs);
  if (known !== undefined) return known;
  const [, paths] = Object.entries(pathsBySystem).find(([sign]) => sign in programs) ?? [];
  const all = { ...programs };
  const ofProcps =
    '/usr/bin/top' in image.files ? procpsPaths.filter((path) => !(path in image.files)) : [];
  for (const path of [...(paths?.split(/\s+/) ?? []), ...ofProcps]) {
    const name = path.replace(/.*\//, '').replace(/^d?ash$/, 'sh');
    const program = programs[`/usr/bin/${name}`] ?? machine.programs.get(name);
    if (program !== undefined) all[path] ??= program;
  }
  cache.set(programs, all);
  return all;
}
