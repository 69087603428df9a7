/**
 * Parses a block of text into command lines. A leading `~` marks a command that waits for the
 * cluster.
 */
import type { CommandLine } from './cases.ts';

/**
 * `~` runs simulated time at 20 times real time. `~45s ` also interrupts the command after that
 * long.
 */
export const block = (text: string): readonly CommandLine[] =>
  text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => {
      const [, seconds, waiting] = /^~(?:(\d+)s)? ?(.*)$/.exec(line) ?? [];
      if (waiting === undefined) return line;
      if (seconds === undefined) return { line: waiting, speed: 20 };
      return { line: waiting, speed: 20, mostMs: Number(seconds) * 50 };
    });
