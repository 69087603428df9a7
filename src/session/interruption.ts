import { parseGoDuration } from '../lib/go/duration.ts';

/** Splits `kubectl get pods -w  # ^C after 20s`, as lessons write it, into command and delay. */
export function parseInterruption(written: string): { text: string; afterMs: number | undefined } {
  const [, text = written, after = ''] = /^(.*?)\s+# \^C after (\w+)$/.exec(written) ?? [];
  return { text, afterMs: parseGoDuration(after) };
}
