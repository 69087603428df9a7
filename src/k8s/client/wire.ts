/**
 * The messages between clients and the API server or a kubelet's server: HTTP requests and
 * responses as plain data, multiplexed on one connection as in HTTP/2. The HTTP bridge converts the
 * same data to bytes for real clients.
 */
import type { Json, JsonObject } from '../../lib/json.ts';
import type { Certificate } from '../../lib/x509/certificate.ts';
import type { VerifyOptions } from '../../lib/x509/verify.ts';
import type { CertificateQuery } from '../../host/net/server-certificate.ts';
import type { Reason } from './reason.ts';
import type { SendingProgram } from '../../host/net/sending-program.ts';

/** A client's identity, as a TLS client certificate or a bearer token would carry it. */
export type Credential =
  | {
      readonly type: 'certificate';
      readonly commonName: string;
      readonly organizations: readonly string[];
      /** The holder's public key, if the certificate does not have the issuer's key. */
      readonly key?: string;
      /** The issuer's name, if the certificate does not have the issuer's key. */
      readonly issuer?: string;
      /** The issuer's public key, if the certificate has it. */
      readonly issuerKey?: string;
      /** The expiry time, in ms since 1970. */
      readonly notAfter?: number;
      readonly intermediates?: readonly Certificate[];
    }
  | { readonly type: 'token'; readonly token: string };

export type { VerifyOptions };

export type Method = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE' | 'HEAD' | 'OPTIONS';

export interface ApiRequest {
  readonly method: Method;
  /** `/api/v1/namespaces/default/pods`, percent-decoding done per segment by the server. */
  readonly path: string;
  /** Boolean values follow Go's ParseBool. Repeated keys (`command=a&command=b`) are arrays. */
  readonly query?: Readonly<Record<string, string | readonly string[]>>;
  /** Lower-case names: accept, content-type, user-agent, impersonate-user… */
  readonly headers?: Readonly<Record<string, string>>;
  readonly credential?: Credential;
  /** Absent if the client does not verify the server. */
  readonly trust?: VerifyOptions;
  /** Set by a client that prints the server's certificate. */
  readonly hello?: CertificateQuery;
  /** Decoded JSON, or text when the content type is none that the client decodes (YAML). */
  readonly body?: Json;
  /** Why the client asks: for the trace and "why?"; the server never acts on it. */
  readonly because?: Reason;
  /** Set if a user's program sends it. */
  readonly sentBy?: SendingProgram | undefined;
}

export interface ApiResponse {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** An object (frozen, shared), or text for logs and health checks. */
  readonly body: Json;
  /** Kubarium's own notes, which only the simulated kubectl receives. */
  readonly notes?: readonly string[];
}

/** One event of a watch. BOOKMARK's object carries a resourceVersion only; ERROR's is a Status. */
export interface WatchEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: JsonObject;
}

/** Channels of exec, attach and port-forward, numbered as in the v5 WebSocket protocol. */
export const channels = { stdin: 0, stdout: 1, stderr: 2, error: 3, resize: 4 } as const;

export type ClientMessage =
  | { readonly type: 'request'; readonly id: number; readonly request: ApiRequest }
  /** The client cancels the request (closes the HTTP stream). */
  | { readonly type: 'cancel'; readonly id: number }
  /** Bytes of an upgraded stream, as text (kernel/bytes.ts); `isEnd` closes that channel. */
  | {
      readonly type: 'data';
      readonly id: number;
      readonly channel: number;
      readonly text: string;
      readonly isEnd?: boolean;
    };

export type ServerMessage =
  /** A complete response or, with `isStream`, its headers: events or data follow until `end`. */
  | {
      readonly type: 'response';
      readonly id: number;
      readonly response: ApiResponse;
      readonly isStream?: boolean;
      /** The API server's release. A real client would have to ask for /version. */
      readonly release?: string;
    }
  | { readonly type: 'event'; readonly id: number; readonly event: WatchEvent }
  | {
      readonly type: 'data';
      readonly id: number;
      readonly channel: number;
      readonly text: string;
      readonly isEnd?: boolean;
    }
  | { readonly type: 'end'; readonly id: number };

/** Returns a short description of a message, for packet traces. */
export function describeApiMessage(message: ClientMessage | ServerMessage): string {
  if (message.type === 'request') return `${message.request.method} ${message.request.path}`;
  if (message.type === 'response') return String(message.response.status);
  if (message.type !== 'event') return message.type;
  const { type, object } = message.event;
  const { kind, metadata } = object as { kind?: string; metadata?: { name?: string } };
  return `${type} ${kind ?? ''} ${metadata?.name ?? ''}`;
}
