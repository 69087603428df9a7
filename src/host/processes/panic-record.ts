/** The trace record of an internal error that ended one program or request. */
import type { Site, TraceEntry } from '../../kernel/index.ts';
import { LimitError } from '../../kernel/limits.ts';
import { errorDetails } from '../../lib/error-details.ts';

/** @param name the error's name, which must be the same in every engine. */
export function tracePanic(site: Site, program: string, name: string, problem: Error): void {
  if (problem instanceof LimitError) return;
  // Messages and stacks differ between engines. Inside an object, they are not hashed.
  site.trace({ type: 'panic', program, name, error: { details: errorDetails(problem) } });
}

/** Returns the program, message and stack of a `panic` record. */
export const panicDetails = ({ program, error }: TraceEntry['record']): string =>
  `${program as string}: ${(error as { details: string }).details}`;
