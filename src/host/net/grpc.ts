/** The minimum of gRPC that a probe needs: whether a server speaks it and is healthy. */
import type { Connection } from './socket.ts';

/** The HTTP/2 connection preface. Other servers see it as invalid text. */
export const grpcPreface = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';

/** Responds to `grpc.health.v1.Health/Check`. */
export function answerHealthCheck(payload: unknown, connection: Connection): void {
  if (payload === grpcPreface) connection.send({ type: 'grpc-serving' }, 'SERVING');
}

/** Whether a payload is the response of a healthy server. */
export const isServing = (payload: unknown): boolean =>
  (payload as { type?: unknown } | null | undefined)?.type === 'grpc-serving';
