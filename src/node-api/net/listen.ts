/** Reads the arguments of `server.listen`, and opens the port. */
import { callHost } from '../engine.ts';
import { type NodeError, nodeError, notSimulated } from '../errors.ts';
import { noteOptions, refuseOptions } from './tls-options.ts';

export interface ListenOptions {
  readonly port: number;
  /** Empty for all addresses. */
  readonly host: string;
  readonly signal?: AbortSignal | undefined;
}

export interface Listening {
  readonly id: number;
  readonly address: string;
  readonly port: number;
}

export function checkPort(value: unknown, name: string): number {
  const port = value === '' ? NaN : Number(value);
  if (Number.isInteger(port) && port >= 0 && port < 65_536) return port;
  const shown = typeof value === 'string' ? `'${value}'` : String(value);
  throw nodeError(
    'ERR_SOCKET_BAD_PORT',
    `${name} should be >= 0 and < 65536. Received type ${typeof value} (${shown}).`,
    RangeError,
  );
}

export function listenOptions([first, second]: readonly unknown[]): ListenOptions {
  const given = (
    typeof first === 'object' && first !== null ? first : { port: first, host: second }
  ) as Record<string, unknown>;
  refuseOptions(given, ['fd', 'ipv6Only', 'reusePort']);
  noteOptions(given, ['backlog']);
  const path = typeof first === 'string' && Number.isNaN(Number(first)) ? first : given['path'];
  if (typeof path === 'string')
    throw notSimulated(`Listening on a Unix socket ("${path}" is not a port number)`);
  return {
    port: checkPort(given['port'] ?? 0, 'options.port'),
    host: typeof given['host'] === 'string' ? given['host'] : '',
    signal: given['signal'] as AbortSignal | undefined,
  };
}

const bindErrors: Readonly<Record<string, readonly [errno: number, text: string]>> = {
  EACCES: [-13, 'permission denied'],
  EMFILE: [-24, 'too many open files'],
  EADDRINUSE: [-98, 'address already in use'],
  EADDRNOTAVAIL: [-99, 'address not available'],
};

export function openPort({ host, port }: ListenOptions): Listening | Error {
  try {
    const bound = callHost<{ id: number; ip: string; port: number }>('listen', host, port);
    return {
      id: bound.id,
      address: host === '' || host === '::' ? '::' : bound.ip,
      port: bound.port,
    };
  } catch (problem) {
    const { code } = problem as NodeError;
    const [errno, text] = bindErrors[code] ?? [];
    if (errno === undefined) return problem as Error;
    const address = host || (code === 'EACCES' ? '0.0.0.0' : '::');
    const error = nodeError(code, `listen ${code}: ${text} ${address}${port ? `:${port}` : ''}`);
    return Object.assign(error, { errno, syscall: 'listen', address, port });
  }
}
