/** Keeps a server running when one request exceeds a limit, as a slow regular expression can. */
import { LimitError } from '../../kernel/limits.ts';
import type { Process } from '../processes/process.ts';

/** Logs the limit that a server's handler has exceeded. Throws any other problem again. */
export function reportExceededLimit(server: Process, problem: unknown): void {
  if (!(problem instanceof LimitError)) throw problem;
  server.printError(`${server.program.name}: a request ${problem.message}\n`);
}
