/**
 * A digest of a command's output, without what varies between two equivalent histories: times, ids,
 * addresses, spacing and the order of lines. Sessions store it, so its rules must not change.
 */
import { fnv1a } from '../kernel/fnv.ts';

const maxLines = 2_000;
const maxLineLength = 1_000;

const anyOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'), 'g');

const generated = anyOf(
  // Keys and tokens; uids; container ids and hashes; the suffixes of names; MAC addresses; times of day.
  /[A-Za-z\d+/_]{40,}=*|eyJ[\w.-]+/,
  /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/,
  /\b[\da-f]{12,}\b/,
  /-[bcdfghj-np-tv-xz24-9]{5,10}\b/,
  /\b[\da-f]{2}(?::[\da-f]{2}){5}\b/,
  /\d\d:\d\d(?::\d\d(?:\.\d+)?)?/,
  // Bootstrap tokens, and the ids of Docker Swarm.
  /\b[a-z\d]{6}\.[a-z\d]{16}\b|\bbootstrap-token-[a-z\d]{6}\b|\b[a-z\d]{25}\b/,
);

const varying = anyOf(
  generated,
  // IP addresses; durations; resource versions, process ids and other large numbers.
  /\b\d{1,3}(?:\.\d{1,3}){3}\b/,
  /\b(?:\d[\d./]{0,30} ?(?:ms|µs|secs|seconds?|min|[smhd])){1,4}\b/,
  /[vV]ersion"?: "\d+"|\d{4,}/,
);

export const maskGeneratedValues = (text: string): string => text.replace(generated, '*');

export class OutputDigest {
  /** The end of the line that is not complete, such as a prompt. */
  lastLine = '';
  private sum = 0;
  private lineCount = 0;

  write(text: string): void {
    const whole = this.lastLine + text;
    const end = whole.lastIndexOf('\n');
    this.lastLine = whole.slice(end + 1).slice(-maxLineLength);
    if (end < 0) return;
    for (const line of whole.slice(0, end).split('\n', maxLines - this.lineCount)) {
      this.sum = (this.sum + hashOf(line.slice(-maxLineLength))) | 0;
      this.lineCount += 1;
    }
  }

  /** Returns one digest for the parts of an output. */
  static of(parts: readonly OutputDigest[]): string {
    const total = parts.reduce((all, { sum, lastLine }) => (all + sum + hashOf(lastLine)) | 0, 0);
    return (total >>> 0).toString(36);
  }
}

export function digestOf(text: string): string {
  const digest = new OutputDigest();
  digest.write(text);
  return OutputDigest.of([digest]);
}

function hashOf(line: string): number {
  const masked = line.replace(varying, '*').replace(/\s+/g, '');
  return masked === '' ? 0 : fnv1a(masked);
}
