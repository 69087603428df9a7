/** Reads the arguments of `http.request`, with the defaults of its agent. */
import { EventEmitter } from 'events';
import { callHost } from '../engine.ts';
import { nodeError } from '../errors.ts';
import type { GivenHeaders } from './outgoing-message.ts';
import { refuseOptions, type TlsOptions } from './tls-options.ts';

export interface RequestOptions extends TlsOptions {
  readonly protocol?: string;
  readonly host?: string;
  readonly hostname?: string;
  readonly port?: number | string;
  readonly method?: string;
  readonly path?: string;
  readonly headers?: GivenHeaders;
  readonly auth?: string;
  readonly timeout?: number;
  readonly signal?: AbortSignal;
  readonly agent?: Agent | false;
}

/** Holds options for requests. It keeps no connections. */
export class Agent extends EventEmitter {
  readonly options: RequestOptions;

  constructor(options: RequestOptions = {}) {
    super();
    this.options = { ...options };
    for (const name of ['keepAlive', 'maxSockets'])
      if (Reflect.get(options, name)) callHost('noteAgentOption', name);
  }

  destroy(): void {}
}

function urlOptions({
  protocol,
  hostname,
  port,
  pathname,
  search,
  username,
  password,
}: URL): RequestOptions {
  const auth = username || password ? decodeURIComponent(`${username}:${password}`) : '';
  return { protocol, hostname, port, path: pathname + search, auth };
}

export function requestOptions(
  [first, second]: readonly unknown[],
  protocol: string,
  globalAgent: Agent,
): RequestOptions {
  const url = typeof first === 'string' ? new URL(first) : first;
  const given: RequestOptions =
    url instanceof URL ? { ...urlOptions(url), ...(second as object) } : { ...(url as object) };
  if (given.protocol && given.protocol !== protocol)
    throw nodeError(
      'ERR_INVALID_PROTOCOL',
      `Protocol "${given.protocol}" not supported. Expected "${protocol}"`,
      TypeError,
    );
  if (/[^!-\xff]/.test(given.path ?? ''))
    throw nodeError(
      'ERR_UNESCAPED_CHARACTERS',
      'Request path contains unescaped characters',
      TypeError,
    );
  const options = { ...(given.agent || globalAgent).options, ...given, protocol };
  refuseOptions(options, [
    'socketPath',
    'createConnection',
    'lookup',
    'localAddress',
    'localPort',
    'maxHeaderSize',
  ]);
  return options;
}
