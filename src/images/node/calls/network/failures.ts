/** Node's errors for a failed connection. */
import type { CloseReason, Endpoint } from '../../../../host/index.ts';
import type { NetworkFailure, OutgoingRequest } from './protocol.ts';

export type RequestPhase = 'connect' | 'head' | 'body';

export const fetchTimeoutsMs: Readonly<Record<RequestPhase, number>> = {
  connect: 10_000,
  head: 300_000,
  body: 300_000,
};

const socketErrors: Readonly<Record<CloseReason, readonly [code: string, errno: number]>> = {
  refused: ['ECONNREFUSED', -111],
  unreachable: ['EHOSTUNREACH', -113],
  timeout: ['ETIMEDOUT', -110],
  reset: ['ECONNRESET', -104],
  closed: ['ECONNRESET', -104],
};

export const bodyTooLarge: NetworkFailure = {
  code: 'ENOBUFS',
  message: 'ENOBUFS: the HTTP bodies are too large for Kubarium',
};

export const notHttp: NetworkFailure = {
  code: 'HPE_INVALID_CONSTANT',
  message: 'Parse Error: Expected HTTP/, RTSP/ or ICE/',
};

export function connectFailure(reason: CloseReason, { ip, port }: Endpoint): NetworkFailure {
  const [code, errno] = socketErrors[reason];
  return {
    message: `connect ${code} ${ip}:${port}`,
    errno,
    code,
    syscall: 'connect',
    address: ip,
    port,
  };
}

export function readFailure(
  reason: CloseReason,
  phase: RequestPhase,
  isFetch: boolean,
): NetworkFailure {
  const [code, errno] = socketErrors[reason];
  if (reason !== 'closed') return { message: `read ${code}`, errno, code, syscall: 'read' };
  if (isFetch) return { name: 'SocketError', code: 'UND_ERR_SOCKET', message: 'other side closed' };
  return { code, message: phase === 'body' ? 'aborted' : 'socket hang up' };
}

export function fetchTimeout(phase: RequestPhase, { host, port }: OutgoingRequest): NetworkFailure {
  const word = { connect: 'Connect', head: 'Headers', body: 'Body' }[phase];
  const detail = ` (attempted address: ${host}:${port}, timeout: ${fetchTimeoutsMs.connect}ms)`;
  return {
    name: `${word}TimeoutError`,
    code: `UND_ERR_${word.toUpperCase()}_TIMEOUT`,
    message: `${word} Timeout Error${phase === 'connect' ? detail : ''}`,
  };
}
