import type { SessionFile } from './session-file.ts';

/** Returns a session that ends at a time. It has no saved state, since that belongs to the history's end. */
export const upTo = (
  { at: _at, record: _record, ...session }: SessionFile,
  until: number,
): SessionFile => ({
  ...session,
  until,
  inputs: session.inputs.filter(({ at }) => at <= until),
});
