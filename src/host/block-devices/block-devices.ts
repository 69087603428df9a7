/** The disks that a provider has attached to a machine. They stay attached while it is off. */
import type { Machine } from '../machine.ts';
import { AttachedDisk } from './attached-disk.ts';
import { type DiskEvent, diskLatencyMs, type DiskReply } from './messages.ts';

const attached = new WeakMap<Machine, Map<string, AttachedDisk>>();
const noDisks: ReadonlyMap<string, AttachedDisk> = new Map();

/** Returns a machine's attached disks by their ids. */
export const attachedDisksOf = (machine: Machine): ReadonlyMap<string, AttachedDisk> =>
  attached.get(machine) ?? noDisks;

/** Carries out a command of the disk service. */
export function receiveDiskEvent(machine: Machine, { from, replyTo, command }: DiskEvent): void {
  const send = (reply: DiskReply): void => machine.site.send(from, diskLatencyMs, replyTo, reply);
  const disks = attached.get(machine) ?? startTable(machine);
  const { id } = command;
  const disk = disks.get(id);
  if (command.verb === 'attach') {
    if (!machine.exists) return send({ type: 'done', id, refusal: 'no machine' });
    if ((machine.description.zone ?? command.zone) !== command.zone)
      return send({ type: 'done', id, refusal: 'other zone' });
    disks.set(id, new AttachedDisk(machine, command, freeDeviceName(disks), send));
  } else if (command.verb === 'detach') {
    disk?.fail('EIO');
    disks.delete(id);
  } else if (disk !== undefined) disk.bytes = command.bytes;
  send({ type: 'done', id });
}

function startTable(machine: Machine): Map<string, AttachedDisk> {
  const disks = new Map<string, AttachedDisk>();
  attached.set(machine, disks);
  machine.deleteListeners.add(() => {
    for (const disk of disks.values()) {
      disk.fail('EIO');
      disk.send({ type: 'released', id: disk.id });
    }
    disks.clear();
  });
  return disks;
}

/** Returns the first name of `sdb` to `sdz`, `sdaa` and so on that no disk has. */
function freeDeviceName(disks: ReadonlyMap<string, AttachedDisk>): string {
  const taken = new Set([...disks.values()].map(({ deviceName }) => deviceName));
  const letter = (index: number): string => (index < 0 ? '' : String.fromCharCode(97 + index));
  for (let index = 1; ; index += 1) {
    const name = `sd${letter(Math.floor(index / 26) - 1)}${letter(index % 26)}`;
    if (!taken.has(name)) return name;
  }
}
