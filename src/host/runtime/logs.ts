/**
 * Container output as timestamped lines. It also appears as files under /var/log/pods, in the CRI
 * format: `2025-01-02T03:04:05.123456789Z stdout F text`.
 */
import { formatMicroTime } from '../../kernel/calendar.ts';
import { type FileEntry, Files } from '../files/files.ts';
import type { OutputSink } from '../processes/process.ts';

export type LogStream = 'stdout' | 'stderr';

export interface LogLine {
  /** ms since 1970, with fractions. */
  readonly time: number;
  readonly stream: LogStream;
  /** The line without its line break. */
  readonly text: string;
}

/** The most recent output that is kept. The real kubelet rotates logs at 10 MiB. */
const keptLines = 20_000;
const keptCharacters = 10 * 1024 * 1024;
/** An unfinished line is ended when it is longer than this. */
const maxPartialLength = 1024 * 1024;

/** The log of one run of one container. */
export class ContainerLog {
  readonly lines: LogLine[] = [];
  /** The number of old lines dropped so far. */
  dropped = 0;
  isEnded = false;
  private characters = 0;
  private readonly listeners = new Set<() => void>();
  private readonly watchers = new Set<(stream: LogStream, text: string) => void>();
  private readonly clock: () => number;
  private readonly partial = { stdout: '', stderr: '' };

  /** @param clock returns the time in ms since 1970. */
  constructor(clock: () => number) {
    this.clock = clock;
  }

  /** Returns a sink that writes to one stream of the log. */
  sink(stream: LogStream): OutputSink {
    return {
      write: (text) => {
        this.write(stream, text);
        return true;
      },
      end: () => undefined,
    };
  }

  write(stream: LogStream, text: string): void {
    for (const watcher of this.watchers) watcher(stream, text);
    const lines = text.split('\n');
    lines[0] = this.partial[stream] + (lines[0] ?? '');
    const isTooLong = (lines.at(-1) ?? '').length > maxPartialLength;
    this.partial[stream] = isTooLong ? '' : (lines.pop() ?? '');
    if (lines.length === 0) return;
    const time = this.clock();
    for (const line of lines) {
      this.lines.push({ time, stream, text: line });
      this.characters += line.length;
    }
    this.dropOldLines();
    this.notify();
  }

  private dropOldLines(kept = keptLines): void {
    const { lines } = this;
    let count = 0;
    while (lines.length - count > (this.characters > keptCharacters ? 1 : kept))
      this.characters -= lines[count++]?.text.length ?? 0;
    if (count > 0) this.dropped += lines.splice(0, count).length;
  }

  /** Drops all but the last `count` lines, once there are a quarter more. */
  trim(count: number): void {
    if (this.lines.length > count * 1.25) this.dropOldLines(count);
  }

  /** Ends the log when the container exits. An unfinished line is added as it is. */
  end(): void {
    if (this.isEnded) return;
    for (const stream of ['stdout', 'stderr'] as const) {
      if (this.partial[stream] !== '') {
        this.lines.push({ time: this.clock(), stream, text: this.partial[stream] });
      }
      this.partial[stream] = '';
    }
    this.isEnded = true;
    this.notify();
  }

  /** Calls back on new lines and at the end. Returns an unsubscribe function. */
  follow(changed: () => void): () => void {
    this.listeners.add(changed);
    return () => this.listeners.delete(changed);
  }

  /** Calls back with raw output, for attach. Returns an unsubscribe function. */
  watch(written: (stream: LogStream, text: string) => void): () => void {
    this.watchers.add(written);
    return () => this.watchers.delete(written);
  }

  private notify(): void {
    for (const listener of this.listeners) listener();
  }
}

/** Formats a time as RFC 3339 with nanoseconds: `2025-01-02T03:04:05.123456000Z`. */
export const nanoTime = (epochMs: number): string => `${formatMicroTime(epochMs).slice(0, -1)}000Z`;

/** The runtime's log files, generated on each read. */
export class LogFiles extends Files {
  private readonly logs = new Map<string, ContainerLog>();

  /** @param path below /var/log/pods: `/ns_name_uid/container/0.log`. */
  add(path: string, log: ContainerLog): void {
    this.logs.set(path, log);
  }

  drop(path: string): void {
    this.logs.delete(path);
  }

  override entry(path: string): FileEntry | undefined {
    const log = this.logs.get(path);
    if (log !== undefined) {
      const text = log.lines
        .map((line) => `${nanoTime(line.time)} ${line.stream} F ${line.text}\n`)
        .join('');
      return { type: 'file', text, mode: 0o640 };
    }
    for (const other of this.logs.keys()) {
      if (other.startsWith(`${path}/`)) {
        return { type: 'directory', mode: 0o755 };
      }
    }
    return super.entry(path);
  }

  override list(path: string): readonly string[] | undefined {
    if (this.entry(path)?.type !== 'directory') return undefined;
    const prefix = path === '/' ? '/' : `${path}/`;
    const names = new Set<string>();
    for (const other of this.logs.keys()) {
      if (other.startsWith(prefix)) names.add(other.slice(prefix.length).split('/')[0] ?? '');
    }
    return [...names].sort();
  }
}
