/** Formats like Go's `time.Duration`: `1h2m3.5s`, `1.234s`, `250ms`, `15.625µs`, `0s`. */
export function formatGoDuration(ms: number): string {
  const nanos = Math.round(Math.abs(ms) * 1e6);
  if (nanos === 0) return '0s';
  const sign = ms < 0 ? '-' : '';
  if (nanos < 1e3) return `${sign}${nanos}ns`;
  if (nanos < 1e6) return `${sign}${decimal(nanos, 3)}µs`;
  if (nanos < 1e9) return `${sign}${decimal(nanos, 6)}ms`;
  const minutes = Math.floor(nanos / 6e10);
  const rest = `${decimal(nanos - minutes * 6e10, 9)}s`;
  if (minutes === 0) return sign + rest;
  if (minutes < 60) return `${sign}${minutes}m${rest}`;
  return `${sign}${Math.floor(minutes / 60)}h${minutes % 60}m${rest}`;
}

/** Formats `nanos` divided by 10^`places`, exactly and without trailing zeros. */
function decimal(nanos: number, places: number): string {
  const digits = String(nanos).padStart(places + 1, '0');
  const fraction = digits.slice(-places).replace(/0+$/, '');
  return digits.slice(0, -places) + (fraction === '' ? '' : `.${fraction}`);
}

const unitMs: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  μs: 1e-3,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
};

const goDuration = /^[+-]?(?:(?:\d+\.?\d*|\.\d+)(?:ns|us|µs|μs|ms|s|m|h))+$/;

const goPart = /(\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h)/g;

/** Parses like Go's `time.ParseDuration`, to milliseconds. Returns undefined if it is invalid. */
export function parseGoDuration(text: string): number | undefined {
  if (/^[+-]?0$/.test(text)) return 0;
  if (!goDuration.test(text)) return undefined;
  let ms = 0;
  for (const [, count, unit] of text.matchAll(goPart)) {
    ms += Number(count) * (unitMs[unit ?? ''] ?? 0);
  }
  return text.startsWith('-') ? -ms : ms;
}

/** Returns the error of `time.ParseDuration` for an invalid text. */
export const goDurationProblem = (text: string): string =>
  /^[+-]?(\d+\.?\d*|\.\d+)$/.test(text)
    ? `time: missing unit in duration ${JSON.stringify(text)}`
    : `time: invalid duration ${JSON.stringify(text)}`;
