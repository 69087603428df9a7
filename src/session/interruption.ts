import { parseGoDuration } from '../lib/go/duration.ts';

/** A command as lessons and transcripts write it, `kubectl get pods -w  # ^C after 20s`, in its two parts. */
export function interruptionIn(written: string): { text: string; afterMs: number | undefined } {
  const [, text = written, after = ''] = /^(.*?)\s+# \^C after (\w+)$/.exec(written) ?? [];
  return { text, afterMs: parseGoDuration(after) };
}
