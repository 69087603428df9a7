import type { Container, Sandbox } from '../../host/runtime/index.ts';

/** A fatal crictl error. The message is printed after `FATA[0000]`. */
export class CrictlError extends Error {}

/** Finds a container or sandbox by a prefix of its id. */
export function findByIdPrefix<T extends Container | Sandbox>(
  all: ReadonlyMap<string, T>,
  prefix: string,
): T | undefined {
  if (prefix === '') return undefined;
  for (const [id, one] of all) if (id.startsWith(prefix)) return one;
  return undefined;
}

/** Returns the runtime's error message for an unknown id. */
export const notFoundMessage = (what: 'container' | 'sandbox', id: string): string =>
  `rpc error: code = NotFound desc = an error occurred when try to find ${what} "${id}": not found`;
