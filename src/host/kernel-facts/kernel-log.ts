/**
 * The kernel's log, which `dmesg`, the journal and the kubelet read.
 *
 * Simplified (Linux; note kernelLog): The kernel logs only OOM kills, without its stack trace and its tables of memory and tasks.
 */
import type { Site } from '../../kernel/index.ts';

export interface KernelLine {
  /** ms since 1970. */
  readonly time: number;
  /** The simulated time, which unlike the clock never jumps. */
  readonly now: number;
  /** The level of syslog, from 0 (`emerg`) to 7 (`debug`). */
  readonly priority: number;
  readonly text: string;
}

const keptLines = 1_000;

export class KernelLog {
  /** The lines of all boots, as the journal keeps them. */
  readonly lines: KernelLine[] = [];
  /** The lines of this boot that `dmesg` has not cleared. */
  readonly buffer: KernelLine[] = [];
  readonly followers = new Set<(line: KernelLine) => void>();
  private readonly site: Site;

  constructor(site: Site) {
    this.site = site;
  }

  write(priority: number, text: string): void {
    const line = { time: this.site.clock, now: this.site.now, priority, text };
    for (const list of [this.lines, this.buffer]) if (list.push(line) > keptLines) list.shift();
    for (const follower of this.followers) follower(line);
  }

  clearBuffer(): void {
    this.buffer.length = 0;
  }
}
