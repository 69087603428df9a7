/** The writer of `kubectl describe`, with indentation levels and tab-aligned columns. */
import { humanDuration } from '../../../api/duration.ts';
import {
  civilTime,
  parseTime,
  monthNames,
  twoDigits,
  weekdayNames,
} from '../../../kernel/calendar.ts';
import { TabWriter, describeTabs } from '../../../lib/go/tab-writer.ts';
import { type Difference, releaseHas } from '../../../lib/kubernetes/differences.ts';

export class DescribeWriter {
  /** The simulated time in ms since 1970, for computing ages. */
  readonly nowMs: number;
  private readonly release: string;
  private readonly tabs: TabWriter | undefined;
  private text = '';

  /** @param isTabbed false keeps the tabs, as `rollout history --revision` does. */
  constructor({ nowMs, release }: { nowMs: number; release: string }, isTabbed = true) {
    this.nowMs = nowMs;
    this.release = release;
    this.tabs = isTabbed ? new TabWriter(describeTabs) : undefined;
  }

  /** Whether kubectl's release has a difference. */
  has(difference: Difference): boolean {
    return releaseHas(this.release, difference);
  }

  write(level: number, text: string): void {
    if (this.tabs === undefined) this.text += '  '.repeat(level) + text;
    else this.tabs.write('  '.repeat(level) + text);
  }

  /** Writes the line `Title:<tab>value`. */
  field(level: number, title: string, value: string | number | boolean | undefined): void {
    this.write(level, `${title}:\t${value ?? ''}\n`);
  }

  /** Aligns the columns written so far. */
  flush(): void {
    if (this.tabs !== undefined) this.text += this.tabs.flush();
  }

  finish(): string {
    this.flush();
    return this.text;
  }

  /** Formats the time since a timestamp, like `5m`. */
  since(time: string | null | undefined): string {
    return sinceText(this.nowMs, time);
  }
}

/** Formats the time since a timestamp, like `5m`. */
export function sinceText(nowMs: number, time: string | null | undefined): string {
  const at = parseTime(time ?? '');
  return at === undefined ? '<unknown>' : humanDuration(nowMs - at);
}

/** Go's RFC1123Z: `Sat, 21 Nov 2026 11:33:31 +0000`. */
export function rfc1123(time: string | null | undefined): string {
  const at = parseTime(time ?? '');
  if (at === undefined) return 'Mon, 01 Jan 0001 00:00:00 +0000';
  const { year, month, day, hour, minute, second, weekday } = civilTime(at);
  const date = `${weekdayNames[weekday] ?? ''}, ${twoDigits(day)} ${monthNames[month - 1] ?? ''} ${year}`;
  return `${date} ${twoDigits(hour)}:${twoDigits(minute)}:${twoDigits(second)} +0000`;
}

/** Formats a boolean as `True` or `False`. */
export const trueFalse = (value: boolean | undefined): string =>
  value === true ? 'True' : 'False';

export const orNone = (text: string | undefined): string =>
  text === undefined || text === '' ? '<none>' : text;
