import { parseGoDuration } from '../lib/go/duration.ts';

/** Splits `kubectl get pods -w  # ^C after 20s`, as lessons write it, into command and delay. */
export function parseInterruption(written: string): { text: string; afterMs: number | undefined } {
  const [, text = written, after = ''] = /^(.*?)\s+# \^C after (\w+)$/.exec(written) ?? [];
  return { text, afterMs: parseGoDuration(after) };
}

/** Returns the command of `ssh worker-1  # stays`, which is left running. */
export const stayingCommand = (written: string): string | undefined =>
  /^(.*?)\s+# stays$/.exec(written)?.[1];

/** The simulated time after which a scripted command is reported as still running. */
export const commandTimeoutMs = 20 * 60_000;
