/**
 * Authenticates requests, by a certificate from our CA or by a token that `serve` issued. A token is
 * in a header, or is the first segment of the path, because kubectl sends no credentials over plain HTTP.
 *
 * Anyone can forge a token of the world itself, such as a ServiceAccount's, since the world's keys are
 * public. So it counts only below the administrator's path.
 */
import { isUtf8 } from 'node:buffer';
import { createHash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { PeerCertificate, TLSSocket } from 'node:tls';
import type { Credential } from '../../k8s/client/wire.ts';
import { failureResponse, RequestError } from './status.ts';
import { offeredProtocols } from './streams/negotiation.ts';

export interface AuthenticatorOptions {
  /** The credential of requests that have none. If undefined, they are refused. */
  readonly otherwise?: Credential;
  /** The allowed values of the Host header. Undefined allows any. */
  readonly names?: readonly string[];
  /** The tokens that `serve` issued. */
  readonly tokens?: ReadonlyMap<string, Credential>;
}

/** The administrator, as in kubeadm's admin.conf. */
export const adminCredential: Credential = {
  type: 'certificate',
  commonName: 'kubernetes-admin',
  organizations: ['kubeadm:cluster-admins'],
};

export class Authenticator {
  private readonly options: AuthenticatorOptions;
  /** The digests of the issued tokens, for comparison in constant time. */
  private readonly tokens: readonly (readonly [Buffer, Credential])[];
  /** The credential of each TLS connection, parsed once. */
  private readonly known = new WeakMap<Socket, Credential>();

  constructor(options: AuthenticatorOptions) {
    this.options = options;
    this.tokens = [...(options.tokens ?? [])].map(([token, whose]) => [digest(token), whose]);
  }

  /**
   * Returns the request's credential, and removes tokens from its path and subprotocols. Throws
   * `RequestError` if it is not allowed in.
   */
  authenticate(message: IncomingMessage): Credential {
    if (!this.isTrustedOrigin(message)) throw new RequestError(foreign);
    const offered = takeProtocolTokens(message);
    const admitted = this.takePathToken(message) ?? this.options.otherwise;
    const certified = this.certificateCredential(message.socket);
    if (certified !== undefined) return certified;
    const token = tokenOf(message.headers.authorization) ?? decodeProtocolToken(message, offered);
    const credential = token === undefined ? admitted : this.ownerOf(token);
    if (credential !== undefined) return credential;
    if (token !== undefined && isAdmin(admitted)) return { type: 'token', token };
    throw new RequestError(notAdmitted);
  }

  private ownerOf(token: string): Credential | undefined {
    const shown = digest(token);
    return this.tokens.find(([known]) => timingSafeEqual(known, shown))?.[1];
  }

  private takePathToken(message: IncomingMessage): Credential | undefined {
    const [, first = '', rest = ''] = /^\/([^/?]*)\/?(.*)$/s.exec(message.url ?? '') ?? [];
    const owner = this.ownerOf(first);
    if (owner !== undefined) message.url = `/${rest}`;
    return owner;
  }

  /** Returns the credential in the client's certificate, if it has one. */
  private certificateCredential(socket: Socket): Credential | undefined {
    const cached = this.known.get(socket);
    if (cached !== undefined || !isTls(socket)) return cached;
    const shown = socket.getPeerCertificate() as Partial<PeerCertificate>;
    if (shown.subject === undefined) return undefined;
    if (!socket.authorized) throw new RequestError(unauthorized);
    const { CN, O } = shown.subject as unknown as Record<string, string | string[] | undefined>;
    const credential: Credential = {
      type: 'certificate',
      commonName: [CN ?? ''].flat()[0] ?? '',
      organizations: [O ?? []].flat(),
    };
    this.known.set(socket, credential);
    return credential;
  }

  /**
   * Stops other sites from reaching the cluster through the learner's browser, by DNS rebinding or
   * by a cross-origin request.
   */
  private isTrustedOrigin({ headers }: IncomingMessage): boolean {
    const host = headers.host ?? '';
    const { names } = this.options;
    if (names !== undefined && host !== '' && !isNamed(names, host)) return false;
    const { origin } = headers;
    if (origin === undefined) return true;
    const asking = origin.replace(/^https?:\/\//, '');
    return asking === host || isNamed(loopbackNames, asking);
  }
}

/** Returns whether a credential is the cluster administrator's. */
export const isAdmin = (credential: Credential | undefined): boolean =>
  credential?.type === 'certificate' &&
  credential.organizations.some((group) => administrators.has(group));

const administrators = new Set(['kubeadm:cluster-admins', 'system:masters']);

/** The host names of the loopback interface. */
export const loopbackNames = ['localhost', '127.0.0.1', '[::1]'];

const isNamed = (names: readonly string[], host: string): boolean => {
  const name = host.replace(/:\d+$/, '').toLowerCase();
  return names.includes(name) || /^127(\.\d{1,3}){3}$/.test(name);
};

const isTls = (socket: Socket): socket is TLSSocket => 'encrypted' in socket;

/** Parses the Authorization header like apiserver's bearertoken.go. */
function tokenOf(authorization: string | undefined): string | undefined {
  const [scheme = '', token = ''] = (authorization ?? '').trim().split(' ');
  return scheme.toLowerCase() === 'bearer' && token !== '' ? token : undefined;
}

const protocolHeader = 'sec-websocket-protocol';
const tokenPrefix = 'base64url.bearer.authorization.k8s.io.';

/**
 * Removes the subprotocols that carry a token from a WebSocket request, so that none is echoed, and
 * returns the encoded tokens. A browser cannot set the Authorization header of a WebSocket.
 */
function takeProtocolTokens(message: IncomingMessage): string[] {
  if (message.headers.upgrade?.toLowerCase() !== 'websocket') return [];
  const protocols = offeredProtocols(message, protocolHeader);
  const tokens = protocols.filter((protocol) => protocol.startsWith(tokenPrefix));
  if (tokens.length > 0)
    message.headers[protocolHeader] = protocols.filter((one) => !tokens.includes(one)).join(',');
  return tokens.map((protocol) => protocol.slice(tokenPrefix.length));
}

/** Decodes the token of a subprotocol, as apiserver's request/websocket/protocol.go does. */
function decodeProtocolToken(
  message: IncomingMessage,
  [encoded = '', ...others]: readonly string[],
): string | undefined {
  if (encoded === '' && others.length === 0) return undefined;
  const bytes = Buffer.from(encoded, 'base64url');
  const isEncoded = /^[\w-]+$/.test(encoded) && encoded.length % 4 !== 1 && isUtf8(bytes);
  // The client must offer another subprotocol, which the server can choose.
  if (!isEncoded || others.length > 0 || message.headers[protocolHeader] === '')
    throw new RequestError(unauthorized);
  return bytes.toString('utf8');
}

const digest = (text: string): Buffer => createHash('sha256').update(text).digest();

const unauthorized = failureResponse(401, 'Unauthorized', 'Unauthorized');
const notAdmitted = failureResponse(
  401,
  'Unauthorized',
  'use the kubeconfig that kubarium serve wrote, or put its token before the path: /TOKEN/api',
);
const foreign = failureResponse(
  403,
  'Forbidden',
  'only pages and programs of this machine may ask',
);
