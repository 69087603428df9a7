/** Files that the kernel makes up: what is read from them has no end, or no beginning. */
import { type Process, normal } from '../host/index.ts';
import { textOf } from '../kernel/bytes.ts';

/** So much that is random is drawn; then it repeats itself. */
const drawnBytes = 4_096;

/** Gives so many bytes of /dev/zero or /dev/urandom; undefined for every other file. */
export function endlessText(
  { cwd, site }: Process,
  path: string,
): ((bytes: number) => string) | undefined {
  const at = normal(path, cwd);
  if (at === '/dev/zero') return (bytes) => '\0'.repeat(bytes);
  if (!/^\/dev\/u?random$/.test(at)) return undefined;
  const block = Uint8Array.from({ length: drawnBytes }, () => site.random.below(256));
  const whole = textOf(block);
  return (bytes) =>
    whole.repeat(Math.floor(bytes / drawnBytes)) + textOf(block.subarray(0, bytes % drawnBytes));
}
