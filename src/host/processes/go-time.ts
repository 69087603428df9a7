import type { Process } from './process.ts';
import { formatMicroTime } from '../../kernel/calendar.ts';

/** Formats the current time as Go prints it, including the monotonic clock reading. */
export function goTime({ site, startedAt }: Process): string {
  const [date = '', time = ''] = formatMicroTime(site.clock).replace('Z', '').split('T');
  const monotonic = ((site.now - startedAt) / 1000).toFixed(9);
  return `${date} ${time.replace(/\.?0+$/, '')} +0000 UTC m=+${monotonic}`;
}
