/** The message with which a stand-in calls a Service. Only another stand-in gets to read it. */
export interface AssumedRequest {
  readonly type: 'assumed-request';
  /** The same in all calls that one request from outside causes. */
  readonly id: string;
  /** The Services that the request has passed, as `namespace/name`. */
  readonly path: readonly string[];
  /** Whether a call on that path is optional, so that a failure will not reach the client. */
  readonly isOptional: boolean;
  /** The simulated time at which the caller gives up. */
  readonly deadline: number;
}

export const isAssumedRequest = (payload: unknown): payload is AssumedRequest =>
  (payload as { type?: unknown } | null | undefined)?.type === 'assumed-request';

/** The answer on behalf of any other program, which has accepted the connection. */
export const connectionAccepted = { type: 'connection-accepted' } as const;
