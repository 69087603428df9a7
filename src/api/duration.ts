/**
 * Formats durations for people. Follows apimachinery pkg/util/duration/duration.go. All values are
 * in milliseconds.
 */

/**
 * Formats an age for tables: `45s`, `5m30s`, `3h`, `2d4h`, `400d`. A future time is `<invalid>`.
 */
export function humanDuration(ms: number): string {
  const seconds = Math.trunc(ms / 1000);
  if (seconds < -1) return '<invalid>';
  if (seconds < 0) return '0s';
  if (seconds < 120) return `${seconds}s`;
  const minutes = Math.trunc(seconds / 60);
  if (minutes < 10) return withRest(minutes, 'm', seconds % 60, 's');
  if (minutes < 180) return `${minutes}m`;
  const hours = Math.trunc(minutes / 60);
  if (hours < 8) return withRest(hours, 'h', minutes % 60, 'm');
  if (hours < 48) return `${hours}h`;
  const days = Math.trunc(hours / 24);
  if (hours < 192) return withRest(days, 'd', hours % 24, 'h');
  if (days < 730) return `${days}d`;
  const years = Math.trunc(days / 365);
  return days < 2920 ? withRest(years, 'y', days % 365, 'd') : `${years}y`;
}

/** Formats an age with one unit only: `45s`, `5m`, `3h`, `2d`, `1y`. */
export function shortHumanDuration(ms: number): string {
  const seconds = Math.trunc(ms / 1000);
  if (seconds < -1) return '<invalid>';
  if (seconds < 0) return '0s';
  if (seconds < 60) return `${seconds}s`;
  if (seconds < 3_600) return `${Math.trunc(seconds / 60)}m`;
  const hours = Math.trunc(seconds / 3_600);
  if (hours < 24) return `${hours}h`;
  return hours < 8_760 ? `${Math.trunc(hours / 24)}d` : `${Math.trunc(hours / 8_760)}y`;
}

const withRest = (big: number, unit: string, rest: number, small: string): string =>
  rest === 0 ? `${big}${unit}` : `${big}${unit}${rest}${small}`;
