/** The disks that a provider has attached to a machine. They stay attached while it is off. */
import type { Machine } from '../machine.ts';
import { type DiskEvent, diskLatencyMs, type DiskReply } from './messages.ts';

const attached = new WeakMap<Machine, Map<string, number>>();

/** Carries out a command of the disk service. */
export function receiveDiskEvent(machine: Machine, { from, replyTo, command }: DiskEvent): void {
  const disks = attached.get(machine) ?? new Map<string, number>();
  attached.set(machine, disks);
  if (command.verb === 'detach') disks.delete(command.id);
  else disks.set(command.id, command.bytes);
  const reply: DiskReply = { type: 'done', id: command.id };
  machine.site.send(from, diskLatencyMs, replyTo, reply);
}
