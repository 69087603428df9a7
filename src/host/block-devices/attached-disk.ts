/**
 * A provider's disk on a machine: a block device, and the files of its file system.
 *
 * Simplified (Volumes): A write to a disk is stored at once, so a power cut loses nothing. A disk has no
 * limit on its speed, and no reserved blocks. After a detach, writes fail with an I/O error, but reads find no files.
 */
import type { FileError } from '../files/files.ts';
import { allocatedBytes } from '../files/large-files.ts';
import type { Machine } from '../machine.ts';
import { Replica } from '../remote-files/replica.ts';
import type { AttachCommand, DiskReply, FileSystem } from './messages.ts';

/** The space that an empty file system uses. */
const emptyBytes = 24 * 1024;

/** Returns the space that the journal and the inode tables leave for files. */
const usableBytes = (bytes: number): number =>
  Math.floor((bytes * 0.9775 - 27 * 2 ** 20) / 4096) * 4096;

export class AttachedDisk extends Replica {
  readonly id: string;
  /** Such as `sdb`. */
  readonly deviceName: string;
  bytes: number;
  fileSystem: FileSystem | undefined;
  readonly send: (message: DiskReply) => void;
  private isRenaming = false;

  constructor(
    { site, name: machine }: Machine,
    { id, bytes, fileSystem, content }: AttachCommand,
    deviceName: string,
    send: AttachedDisk['send'],
  ) {
    super(() => site.clock);
    this.id = id;
    this.deviceName = deviceName;
    this.bytes = bytes;
    this.fileSystem = fileSystem;
    this.send = send;
    this.load(content);
    this.onChange = (change) => {
      send({ type: 'write', id, change });
      site.report({ type: 'disk-write', id, machine, path: change.path });
    };
  }

  /** The size and the used bytes of its file system, as `df` shows them. */
  get space(): { readonly total: number; readonly used: number } {
    const total = usableBytes(this.fileSystem?.bytes ?? this.bytes);
    return { total, used: emptyBytes + this.writtenBytes() };
  }

  /** Creates an empty file system, like mkfs. */
  format(type: string): void {
    this.setFileSystem(type);
    if (!type.startsWith('ext')) return;
    this.makeDirectory('/lost+found');
    this.setAttributes('/lost+found', { mode: 0o700 });
  }

  /** Grows the file system to the size of the disk, like resize2fs. */
  grow(): void {
    if (this.fileSystem !== undefined) this.setFileSystem(this.fileSystem.type);
  }

  /** Runs a copy and a removal that stand for a rename, which needs no space. */
  rename<T>(move: () => T): T {
    this.isRenaming = true;
    try {
      return move();
    } finally {
      this.isRenaming = false;
    }
  }

  override write(
    path: string,
    text: string,
    mode?: number,
    appended?: string,
  ): FileError | undefined {
    const { total, used } = this.space;
    const added = allocatedBytes(text) - allocatedBytes(this.read(path) ?? '');
    const isFull =
      added > 0 && used + added > total && this.failure === undefined && !this.isRenaming;
    return isFull ? 'ENOSPC' : super.write(path, text, mode, appended);
  }

  private setFileSystem(type: string): void {
    this.fileSystem = { type, bytes: this.bytes };
    this.send({ type: 'format', id: this.id, fileSystem: this.fileSystem });
  }
}
