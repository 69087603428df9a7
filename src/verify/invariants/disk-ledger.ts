/** The state of a provider's disks according to the trace, and what the machines have written to them. */
import { attachedDisksOf } from '../../host/block-devices/block-devices.ts';
import type { Machine } from '../../host/index.ts';
import type { DiskRecord } from '../../trace/records.ts';

export class DiskLedger {
  /** The last record of each disk, by its id. */
  readonly records = new Map<string, DiskRecord>();
  private readonly texts = new Map<string, Map<string, string>>();

  /** Returns the text of each file of a disk as its last writer left it, by its path. */
  filesOf(id: string): ReadonlyMap<string, string> {
    return this.texts.get(id) ?? new Map();
  }

  /** Reads a changed file from the writer's machine, so that a wrong message to the provider shows. */
  noteWrite(id: string, machine: Machine | undefined, path: string): void {
    const disk = machine && attachedDisksOf(machine).get(id);
    if (disk === undefined) return;
    const texts = this.texts.get(id) ?? new Map<string, string>();
    this.texts.set(id, texts);
    const entry = disk.entry(path);
    if (entry?.type === 'file') texts.set(path, entry.text);
    else texts.delete(path);
  }
}
