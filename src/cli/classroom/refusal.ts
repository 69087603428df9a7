import type { RefusalCode } from '../../lib/classroom.ts';

const statuses: Readonly<Record<RefusalCode, number>> = {
  invalid: 400,
  name: 400,
  unknown: 401,
  removed: 401,
  forbidden: 403,
  'not-found': 404,
  full: 409,
  'too-large': 413,
  'too-fast': 429,
  storage: 500,
};

/** A request that the classroom server refuses. The message is sent to the client. */
export class RefusalError extends Error {
  readonly code: RefusalCode;
  readonly status: number;

  constructor(code: RefusalCode, message: string) {
    super(message);
    this.code = code;
    this.status = statuses[code];
  }
}
