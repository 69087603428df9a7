import { type Process, normalizePath } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { readInput } from '../command.ts';
import { UsageError } from '../numbers.ts';
import { errnoMessage } from '../streams/streams.ts';

/**
 * Reads a file that a command cannot start without, such as the script of `sed -f`.
 * On failure, throws a UsageError with `status` and the message that `describe` returns.
 */
export function* readScriptFile(
  process: Process,
  path: string,
  describe: (reason: string) => string,
  status: number,
): Coroutine<string> {
  if (path === '-' || path === '/dev/stdin') return yield* readInput(process);
  if (path === '/dev/null') return '';
  const { files, cwd } = process;
  const at = normalizePath(path, cwd);
  const text = files.read(at);
  if (text !== undefined) return text;
  const error = files.isRefused(at) ? 'EACCES' : files.stat(at) ? 'EISDIR' : 'ENOENT';
  throw new UsageError(describe(errnoMessage(error)), status);
}
