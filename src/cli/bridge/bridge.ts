/**
 * The HTTP bridge: serves a world's API on a local port for real clients. Each client connection
 * maps to one connection to the simulated API server. The bridge only translates. It responds
 * itself only to what the simulation cannot represent: invalid or oversized bodies, and too many
 * concurrent requests.
 */
import http, { type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import https from 'node:https';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { ApiRequest, Credential } from '../../k8s/client/wire.ts';
import { type ApiLink, BridgeClient } from './api-link.ts';
import type { KeyPair } from './certificates.ts';
import { adminCredential, Authenticator, loopbackNames } from './authenticator.ts';
import { answerClientErrors } from './client-errors.ts';
import { ResponseWriter, sendResponse } from './response-writer.ts';
import { pathOf } from './http-head.ts';
import {
  InFlightLimiter,
  type InFlightLimits,
  tooManyRequests,
  defaultInFlightLimits,
} from './in-flight.ts';
import { negotiateFormat } from './negotiate.ts';
import { readBody, readBytes, readHead } from './request.ts';
import { SlowClientLimit } from './slow-client-limit.ts';
import { RequestError } from './status.ts';
import { handleWithoutUpgrade, isTwoWay, rejectUpgrade, handleUpgrade } from './upgrade.ts';

/** Handles paths outside the Kubernetes API. Returns false for paths that it does not know. */
export type ExtraPathHandler = (
  message: IncomingMessage,
  out: ServerResponse,
  credential: Credential | undefined,
) => boolean;

const noOthers: ExtraPathHandler = () => false;

export interface BridgeOptions {
  /** The default is for tests and benchmarks: every local client is the administrator. */
  readonly authenticator?: Authenticator;
  /** The server's certificate, and the CA for client certificates. */
  readonly tls?: KeyPair & { readonly ca: string };
  readonly limits?: Partial<BridgeLimits>;
}

export interface BridgeLimits extends InFlightLimits {
  /** Timeouts in real ms for a request's headers, and for the whole request. */
  readonly headMs: number;
  readonly requestMs: number;
  /** Real ms that a connection may be idle. */
  readonly idleMs: number;
  readonly connections: number;
  /** The maximum number of bytes buffered for all slow clients together. */
  readonly waitingBytes: number;
}

/** The timeouts follow apiserver pkg/server/secure_serving.go and its `--request-timeout`. */
const defaultLimits: BridgeLimits = {
  ...defaultInFlightLimits,
  headMs: 32_000,
  requestMs: 60_000,
  idleMs: 90_000,
  connections: 10_000,
  waitingBytes: 256 * 1024 * 1024,
};

/** Real ms to keep a rejected connection open, so that the client can read the response. */
const lingerMs = 500;

export function createBridge(
  link: ApiLink,
  others: ExtraPathHandler = noOthers,
  options: BridgeOptions = {},
): Server {
  const limits = { ...defaultLimits, ...options.limits };
  const authenticator =
    options.authenticator ??
    new Authenticator({ otherwise: adminCredential, names: loopbackNames });
  const clientOf = clients(link);
  const inFlight = new InFlightLimiter(limits);
  const server = newServer(options.tls, limits);
  const slowClients = new SlowClientLimit(limits.waitingBytes);
  server.on(options.tls === undefined ? 'connection' : 'secureConnection', (socket: Duplex) => {
    slowClients.add(socket);
    parseFromStream(socket);
  });
  server.on('request', (message, out) => {
    try {
      message.url = pathOf(message.url);
      const credential = authenticator.authenticate(message);
      if (others(message, out, credential)) return;
      const head = withoutUpgrade(readHead(message, credential));
      const leave = inFlight.acquire(head);
      if (leave === undefined) return respondEarly(message, out, tooManyRequests);
      out.once('close', leave);
      void forward({ client: clientOf(message.socket), inFlight, head }, message, out);
    } catch (problem) {
      if (!(problem instanceof RequestError)) throw problem;
      respondEarly(message, out, problem.response);
    }
  });
  server.on('upgrade', (message, socket, head) => {
    try {
      const pathWithToken = (message.url = pathOf(message.url));
      const request = readHead(message, authenticator.authenticate(message));
      const upgrade = { message, socket, head };
      if (handleUpgrade(clientOf(socket).caller, upgrade, request)) return;
      message.url = pathWithToken;
      handleWithoutUpgrade(server, upgrade);
    } catch (problem) {
      if (!(problem instanceof RequestError)) throw problem;
      rejectUpgrade(socket, problem.response);
    }
  });
  answerClientErrors(server);
  return server;
}

/**
 * Makes Node's HTTP parser read the socket's stream instead of its handle; adding a `data` listener
 * does that. Node pauses the parser while a large response drains, but a TLS handle goes on delivering
 * the records that it has decrypted, and the next request would fail with HPE_PAUSED.
 */
function parseFromStream(socket: Duplex): void {
  const ignore = (): void => undefined;
  socket.on('data', ignore).off('data', ignore);
}

/** Tells the API server that the client cannot stream, so that it does not run the command. */
const withoutUpgrade = (head: ApiRequest): ApiRequest =>
  isTwoWay(head) ? { ...head, headers: { ...head.headers, upgrade: '' } } : head;

function newServer(tls: BridgeOptions['tls'], limits: BridgeLimits): Server {
  const options = {
    keepAliveTimeout: limits.idleMs,
    headersTimeout: limits.headMs,
    requestTimeout: limits.requestMs,
    connectionsCheckingInterval: Math.min(5_000, limits.headMs),
    // The command of an exec is in the URL, and may be long.
    maxHeaderSize: 128 * 1024,
    keepAlive: true,
    keepAliveInitialDelay: 180_000,
    noDelay: true,
  };
  const server =
    tls === undefined
      ? http.createServer(options)
      : https.createServer({ ...options, ...tls, requestCert: true, rejectUnauthorized: false });
  server.maxConnections = limits.connections;
  // A client that has finished sending may still read the response.
  (server as Server & { httpAllowHalfOpen: boolean }).httpAllowHalfOpen = true;
  return server;
}

/** Returns a function that maps each socket to a client. Closing either one closes the other. */
function clients(link: ApiLink): (socket: Duplex) => Client {
  const known = new WeakMap<Duplex, Client>();
  return (socket) => {
    const cached = known.get(socket);
    if (cached !== undefined) return cached;
    const caller = new BridgeClient(link, () => socket.destroy());
    const client = { caller, answers: new Set<ResponseWriter>() };
    known.set(socket, client);
    socket.once('close', () => caller.close());
    // After a half-close, complete responses are still sent, but streams end.
    socket.once('end', () => client.answers.forEach((answer) => answer.halfClosed()));
    return client;
  };
}

/** One connection and its pending responses. */
interface Client {
  readonly caller: BridgeClient;
  readonly answers: Set<ResponseWriter>;
}

interface Work {
  readonly client: Client;
  readonly inFlight: InFlightLimiter;
  readonly head: ApiRequest;
}

async function forward(
  { client: { caller, answers }, inFlight, head }: Work,
  message: IncomingMessage,
  out: ServerResponse,
): Promise<void> {
  out.on('error', () => out.destroy());
  try {
    negotiateFormat(message);
    const body = readBody(head, await readBytes(message, inFlight));
    if (out.destroyed) return;
    const listener = new ResponseWriter(out);
    const call = caller.call(body === undefined ? head : { ...head, body }, listener);
    listener.onTooSlow = () => call.cancel();
    answers.add(listener);
    out.once('close', () => {
      answers.delete(listener);
      call.cancel();
    });
  } catch (problem) {
    if (!(problem instanceof RequestError)) return void out.destroy();
    respondEarly(message, out, problem.response);
  }
}

/** Responds without reading the body. The connection cannot be reused after that. */
function respondEarly(
  message: IncomingMessage,
  out: ServerResponse,
  response: RequestError['response'],
): void {
  out.on('error', () => out.destroy());
  if (!message.complete && hasBody(message)) {
    out.shouldKeepAlive = false;
    linger(message.socket);
  }
  sendResponse(out, response);
}

const hasBody = ({ headers }: IncomingMessage): boolean =>
  headers['transfer-encoding'] !== undefined || Number(headers['content-length'] ?? 0) > 0;

/**
 * Closes the write side first, like Go's net/http. Otherwise data that the client is still sending
 * would cause a reset, and its system would discard our response.
 */
function linger(socket: Socket): void {
  socket.destroySoon = () => {
    socket.end();
    const timer = setTimeout(() => socket.destroy(), lingerMs);
    socket.once('close', () => clearTimeout(timer));
  };
}
