/** Keeps a server running when one request exceeds a limit, as a slow regular expression can. */
import { LimitError } from '../../kernel/limits.ts';
import type { Process } from '../process.ts';

/** Runs a server's handler. Returns false, and logs the limit, if the handler exceeds one. */
export function withinRequestLimits(server: Process, handle: () => void): boolean {
  try {
    handle();
    return true;
  } catch (problem) {
    if (!(problem instanceof LimitError)) throw problem;
    server.printError(`${server.program.name}: a request ${problem.message}\n`);
    return false;
  }
}
