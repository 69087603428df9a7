/** `http.Server` and `https.Server`. */
import { EventEmitter } from 'events';
import type { ReceivedRequest, SocketAddresses } from '../../images/node/calls/network/protocol.ts';
import { callHost } from '../engine.ts';
import { type Callback, nodeError, notSimulated } from '../errors.ts';
import { Handle, onHostEvent } from '../event-loop.ts';
import { type Listening, listenOptions, openPort } from './listen.ts';
import { connections, ServerConnection } from './server-connection.ts';
import {
  checkTlsOptions,
  noteOptions,
  pemText,
  refuseOptions,
  type TlsOptions,
} from './tls-options.ts';

export interface ServerOptions extends TlsOptions {
  readonly keepAliveTimeout?: number;
}

/** The servers that listen, or wait for their last connections. */
const servers = new Map<number, Listening & { readonly server: Server; readonly handle: Handle }>();
/** A request arrives whole, so these never expire. */
const receiveTimeouts = ['headersTimeout', 'requestTimeout'];
const idleCheckMs = 1_000;

export class Server extends EventEmitter {
  timeout = 0;
  keepAliveTimeout = 5_000;
  maxRequestsPerSocket = 0;
  maxConnections: number | undefined;
  listening = false;
  /** The machine's id for it. */
  protected _id = 0;
  #isReferenced = true;

  constructor(options?: ServerOptions | Callback, handler?: Callback) {
    super();
    if (typeof options === 'function') handler = options;
    else if (options) {
      refuseOptions(options, ['IncomingMessage', 'ServerResponse', 'maxHeaderSize', 'blockList']);
      noteOptions(options, receiveTimeouts);
      this.keepAliveTimeout = options.keepAliveTimeout ?? this.keepAliveTimeout;
    }
    if (handler) this.on('request', handler);
  }

  listen(...args: unknown[]): this {
    if (this.listening)
      throw nodeError(
        'ERR_SERVER_ALREADY_LISTEN',
        'Listen method has been called more than once without closing.',
      );
    if (this.listenerCount('upgrade') + this.listenerCount('connect') > 0)
      throw notSimulated('Upgrading an HTTP connection');
    refuseOptions(this, ['maxRequestsPerSocket']);
    if (typeof args.at(-1) === 'function') this.once('listening', args.pop() as Callback);
    const options = listenOptions(args);
    const opened = openPort(options);
    if (opened instanceof Error) {
      process.nextTick(() => this.emit('error', opened));
      return this;
    }
    this._id = opened.id;
    this.listening = true;
    servers.set(opened.id, { ...opened, server: this, handle: new Handle() });
    if (!this.#isReferenced) this.unref();
    options.signal?.addEventListener('abort', () => this.close());
    process.nextTick(noteOptions, this, receiveTimeouts);
    process.nextTick(() => this.listening && this.emit('listening'));
    return this;
  }

  address(): { address: string; family: string; port: number } | null {
    const open = servers.get(this._id);
    if (!this.listening || open === undefined) return null;
    return {
      address: open.address,
      family: open.address.includes(':') ? 'IPv6' : 'IPv4',
      port: open.port,
    };
  }

  close(done?: Callback): this {
    const outcome = this.listening
      ? []
      : [nodeError('ERR_SERVER_NOT_RUNNING', 'Server is not running.')];
    if (typeof done === 'function') this.once('close', () => done(...outcome));
    this.listening = false;
    this.closeIdleConnections();
    if (servers.get(this._id)?.handle.ref()) callHost('closeServer', this._id);
    else process.nextTick(() => this.emit('close'));
    return this;
  }

  closeIdleConnections(): void {
    for (const { idleSince, socket } of connectionsOf(this))
      if (idleSince !== undefined) socket.destroy();
  }

  closeAllConnections(): void {
    for (const { socket } of connectionsOf(this)) socket.destroy();
    callHost('closeSilentConnections', this._id);
  }

  getConnections(done: Callback): this {
    process.nextTick(done, null, connectionsOf(this).length);
    return this;
  }

  setTimeout(ms: number, callback?: Callback): this {
    this.timeout = ms;
    return callback ? this.on('timeout', callback) : this;
  }

  ref(): this {
    this.#isReferenced = true;
    servers.get(this._id)?.handle.ref();
    return this;
  }

  unref(): this {
    this.#isReferenced = false;
    servers.get(this._id)?.handle.unref();
    return this;
  }
}

export class SecureServer extends Server {
  #keyPair = ['', ''];

  constructor(options?: ServerOptions | Callback, handler?: Callback) {
    super(options, handler);
    if (typeof options === 'object') this.setSecureContext(options);
  }

  setSecureContext(options: TlsOptions): void {
    checkTlsOptions(options);
    const keyPair = [pemText(options.cert), pemText(options.key)];
    callHost('setKeyPair', this._id, ...keyPair);
    this.#keyPair = keyPair;
  }

  override listen(...args: unknown[]): this {
    super.listen(...args);
    callHost('setKeyPair', this._id, ...this.#keyPair);
    return this;
  }
}

const connectionsOf = (server: Server): ServerConnection[] =>
  [...connections.values()].filter((one) => one.server === server);

/** One timer serves all connections, so that a request needs none. */
let idleCheck: NodeJS.Timeout | undefined;

function closeExpiredConnections(): void {
  const now = Date.now();
  for (const { idleSince = now, keepAliveMs, socket } of connections.values())
    if (keepAliveMs > 0 && now - idleSince > keepAliveMs) socket.destroy();
  idleCheck =
    connections.size > 0 ? setTimeout(closeExpiredConnections, idleCheckMs).unref() : undefined;
}

function accept(id: number, serverId: number, addresses: SocketAddresses): void {
  const open = servers.get(serverId);
  if (open === undefined) return;
  const { server, address } = open;
  const { socket } = new ServerConnection(server, id);
  if (server.maxConnections && connectionsOf(server).length > server.maxConnections)
    return void socket.destroy();
  const prefix = address === '::' ? '::ffff:' : '';
  const isSecure = server instanceof SecureServer;
  Object.assign(socket, addresses, {
    localAddress: prefix + addresses.localAddress,
    remoteAddress: prefix + addresses.remoteAddress,
    remoteFamily: prefix ? 'IPv6' : 'IPv4',
    encrypted: isSecure || undefined,
  });
  if (server.timeout) socket.setTimeout(server.timeout);
  idleCheck ??= setTimeout(closeExpiredConnections, idleCheckMs).unref();
  server.emit('connection', socket);
  if (isSecure) server.emit('secureConnection', socket);
}

onHostEvent(
  'request',
  (id: number, request: ReceivedRequest, accepted: [number, SocketAddresses] | null) => {
    if (accepted) accept(id, ...accepted);
    connections.get(id)?.receive(request);
  },
);

onHostEvent('connectionClosed', (id: number) => connections.get(id)?.socket.destroy());

onHostEvent('serverClosed', (id: number) => {
  const open = servers.get(id);
  servers.delete(id);
  open?.handle.close();
  open?.server.emit('close');
});
