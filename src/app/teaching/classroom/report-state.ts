/** The state behind a learner's reports. All their tabs share it, and it outlasts a reload. */
import { readReport } from '../../../lib/classroom.ts';
import { isObject } from '../../../lib/json.ts';
import { storageKey } from '../../storage/profile.ts';
import { StoredValue } from '../../storage/stored-value.ts';
import { MEMBERSHIP_KEY } from './membership.ts';
import type { WorkFile } from './sender.ts';
import { noTracking, type Tracking } from './tracking.ts';

interface ReportState {
  readonly tracking: Tracking;
  /** The tab that reports. */
  readonly tab?: string | undefined;
  /** The progress of each file that was too large to send, by key. */
  readonly tooLarge: Readonly<Record<string, number>>;
}

function parse(json: unknown): ReportState | undefined {
  if (!isObject(json) || !readReport(json['tracking'])) return undefined;
  const { tracking, tab, tooLarge } = json as unknown as ReportState;
  return { tracking, tab, tooLarge: { ...tooLarge } };
}

const valueAt = (key: string, empty: ReportState): StoredValue<ReportState> =>
  new StoredValue({ key: () => storageKey(key), empty, parse });

// Release 0.1.0 stored this in the membership. It changes too often to share a key with the token.
const earlier = valueAt(MEMBERSHIP_KEY, { tracking: noTracking, tooLarge: {} });
const stored = valueAt('kubarium.class-report', earlier.read());

export const readReportState = (): ReportState => stored.read();

export function changeReportState(change: (state: ReportState) => Partial<ReportState>): void {
  stored.update((state) => ({ ...state, ...change(state) }));
}

/** Records whether a file fitted. A smaller file with less progress does not make up for a large one. */
export function noteSize({ key, progress }: WorkFile, isTooLarge: boolean): void {
  changeReportState(({ tooLarge: { [key]: missed = 0, ...others } }) =>
    progress < missed ? {} : { tooLarge: isTooLarge ? { ...others, [key]: progress } : others },
  );
}
