/**
 * A container's memory: that of its processes, and the files that it has written to a tmpfs.
 *
 * Simplified (CPU and memory): An image's main program uses its typical memory from the start, whatever its
 * load. Shells and clients use at most 4 MB together. There is no page cache for files on a disk.
 */
import type { LoadedProgram, ResourceOwner } from '../../cpu/cgroup.ts';
import type { MemoryMount } from '../../files/files.ts';
import type { Image } from '../image.ts';
import type { ResourceConsumer } from './consumer.ts';

/** The most memory of a container that runs only shells and small commands. */
const shellBytes = 4_000_000;

/** Whether a program is the one whose usage `Image.memoryBytes` states: a server, or the default command. */
function isMainProgram(program: LoadedProgram, image: Image): boolean {
  const { entrypoint, command, programs } = image.base ?? image;
  const isDefault = [entrypoint[0], command[0]].some((path) =>
    `/${path}`.endsWith(`/${program.name}`),
  );
  return (
    programs['/bin/sh'] === undefined ||
    (isDefault && program !== programs['/bin/sh']) ||
    (program.onSigterm !== undefined && Object.values(programs).some((own) => own === program))
  );
}

export class ContainerMemory {
  /** The memory of its processes, without the part in swap. */
  residentBytes = 0;
  swapBytes = 0;
  private highestBytes = 0;
  private readonly container: ResourceConsumer;
  private readonly grown: () => void;
  private readonly isCorrected: boolean;
  private isChanging = false;
  private readonly allocations = new Map<ResourceOwner, number>();
  /** The processes that run the image's main program. They share its memory. */
  private readonly mains = new Set<ResourceOwner>();
  private readonly written = new Map<MemoryMount, number>();

  /**
   * @param grown enforces the limits.
   * @param isCorrected whether the history has the correction `resourceModel`.
   */
  constructor(container: ResourceConsumer, grown: () => void, isCorrected: boolean) {
    this.container = container;
    this.grown = grown;
    this.isCorrected = isCorrected;
    this.update();
  }

  /** The usage that counts towards its limit, and that `kubectl top` shows. */
  get workingSetBytes(): number {
    let sum = this.residentBytes;
    // Another container may have deleted the files.
    for (const [{ files, from }, bytes] of this.written)
      sum += Math.min(bytes, files.writtenBytes(from));
    return sum;
  }

  /** The highest usage so far. Files in memory count as of the last allocation. */
  get peakBytes(): number {
    return Math.max(this.highestBytes, this.workingSetBytes);
  }

  /** Returns a process's memory. The first process has all that no other owner has allocated. */
  bytesOf(owner: ResourceOwner): number {
    if (owner !== this.container.process) return this.allocations.get(owner) ?? 0;
    let bytes = this.residentBytes;
    for (const [other, own] of this.allocations) if (other !== owner) bytes -= own;
    return Math.max(0, bytes);
  }

  /** A limit of zero is no limit. */
  get limitBytes(): number {
    const { memoryLimitBytes = Infinity } = this.container.config;
    return memoryLimitBytes === 0 && this.isCorrected ? Infinity : memoryLimitBytes;
  }

  get freeBytes(): number {
    return this.limitBytes - this.workingSetBytes;
  }

  load(owner: ResourceOwner, program: LoadedProgram): void {
    const { image } = this.container;
    if (image.memoryBytes <= shellBytes) return;
    const isMain = isMainProgram(program, image);
    if (isMain === this.mains.has(owner)) return;
    if (isMain) this.mains.add(owner);
    else this.mains.delete(owner);
    this.update();
    if (isMain) this.grown();
  }

  use(owner: ResourceOwner, bytes: number): void {
    // A user's input may have given NaN or a negative number.
    if (!(bytes >= 0)) return;
    this.allocations.set(owner, bytes);
    this.update();
    this.grown();
  }

  release(owner: ResourceOwner): void {
    const wasMain = this.mains.delete(owner);
    if (this.allocations.delete(owner) || wasMain) this.update();
  }

  /** Counts a change that the container has made to the size of a tmpfs. */
  countFiles(mount: MemoryMount, before: number, after: number): void {
    if (!this.isCorrected) return;
    const own = Math.min(before, this.written.get(mount) ?? 0);
    this.written.set(mount, Math.max(0, own + after - before));
    if (after > before && !this.isChanging) this.grown();
  }

  atOnce<Result>(change: () => Result): Result {
    const before = this.workingSetBytes;
    this.isChanging = true;
    try {
      return change();
    } finally {
      this.isChanging = false;
      if (this.workingSetBytes > before) this.grown();
    }
  }

  /** The part above the limit goes to swap, as far as the container may use that. */
  private update(): void {
    const { allocations, limitBytes } = this;
    const { image, config, process = {} } = this.container;
    const { swapLimitBytes = 0 } = config;
    const [main] = this.mains;
    const least = main === undefined ? Math.min(image.memoryBytes, shellBytes) : image.memoryBytes;
    let bytes = Math.max(0, least - (allocations.get(main ?? process) ?? 0));
    if (!this.isCorrected && allocations.size > 0) bytes = 0;
    for (const own of allocations.values()) bytes += own;
    this.swapBytes = bytes > limitBytes ? Math.min(swapLimitBytes, bytes - limitBytes) : 0;
    this.residentBytes = bytes - this.swapBytes;
    this.highestBytes = this.peakBytes;
  }
}
