/** Reads what really happened to a machine, whatever the control plane believes. */
import type { Ms } from '../../kernel/index.ts';
import type { Tracks } from './tracks.ts';

export type Outage = 'off' | 'cut' | 'stopped';

export interface OutageChange {
  readonly at: Ms;
  readonly outage: Outage | undefined;
}

/** Returns each change of what keeps a machine's daemon from working. */
export function outagesOf(
  tracks: Tracks,
  machine: string,
  daemon?: 'kubelet' | 'etcd',
): OutageChange[] {
  const now = { off: false, cut: false, stopped: false };
  const changes: OutageChange[] = [];
  for (const { at, record } of tracks.machines.get(machine) ?? []) {
    if (record.type === 'power') now.off = !record.isOn;
    if (record.type === 'cable') now.cut = record.isCut;
    if (record.type === 'daemon' && record.name === daemon) now.stopped = !record.isRunning;
    const outage = (['off', 'cut', 'stopped'] as const).find((each) => now[each]);
    if (outage === changes.at(-1)?.outage) continue;
    if (changes.at(-1)?.at === at) changes.pop();
    changes.push({ at, outage });
  }
  return changes;
}
