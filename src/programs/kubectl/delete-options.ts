/** The flags `--cascade` and `--grace-period`, which all commands that delete objects share. */
import type { JsonObject } from '../../lib/json.ts';
import { cmdError } from './errors.ts';

const policies = new Map([
  ['background', 'Background'],
  ['true', 'Background'],
  ['orphan', 'Orphan'],
  ['false', 'Orphan'],
  ['foreground', 'Foreground'],
]);

/** Throws for an invalid `--cascade` value. */
export function checkCascade(cascade: string): void {
  if (policies.has(cascade)) return;
  throw cmdError(
    `invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`,
  );
}

/** Returns the body of a DELETE request. A negative grace period leaves the object's own. */
export const deleteOptions = (cascade: string, gracePeriodSeconds = -1): JsonObject => ({
  propagationPolicy: policies.get(cascade) ?? 'Background',
  ...(gracePeriodSeconds >= 0 ? { gracePeriodSeconds } : {}),
});
