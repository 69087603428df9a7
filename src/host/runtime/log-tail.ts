import type { ContainerLog, LogLine } from './logs.ts';

/** Reads the last lines of a log, and then any new ones. */
export class LogTail {
  private readonly log: ContainerLog;
  /** How many lines, dropped ones included, have been read. */
  private position: number;

  /** @param tail the number of last lines to start with. Undefined means all. */
  constructor(log: ContainerLog, tail: number | undefined) {
    this.log = log;
    const all = log.dropped + log.lines.length;
    this.position = tail === undefined ? 0 : Math.max(0, all - tail);
  }

  /** Returns the lines added since the last call. */
  read(): readonly LogLine[] {
    const { lines, dropped } = this.log;
    const fresh = lines.slice(Math.max(0, this.position - dropped));
    this.position = dropped + lines.length;
    return fresh;
  }
}
