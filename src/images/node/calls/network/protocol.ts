/** The data that a program and its machine exchange about HTTP. Bodies are text of `kernel/bytes.ts`. */

export type { DnsRecord } from '../../../../host/net/dns.ts';

export type HeaderList = readonly (readonly [name: string, value: string])[];

export interface ResponseHead {
  readonly status: number;
  readonly reason: string;
  readonly headers: HeaderList;
}

export interface ReceivedRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: Record<string, string>;
  readonly body: string;
}

export interface SocketAddresses {
  readonly localAddress: string;
  readonly localPort: number;
  readonly remoteAddress: string;
  readonly remotePort: number;
}

/** Certificates and keys are in PEM. An option that is not set is empty. */
export interface ClientTls {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  readonly servername: string;
  readonly verifies: boolean;
}

export interface OutgoingRequest {
  readonly host: string;
  readonly port: number;
  readonly method: string;
  readonly path: string;
  readonly headers: HeaderList;
  readonly body: string;
  readonly tls: ClientTls | undefined;
  /** Whether the timeouts and errors of `fetch` apply. */
  readonly isFetch: boolean;
}

/** The message and the properties of one of Node's errors. */
export interface NetworkFailure {
  readonly code: string;
  readonly message: string;
  readonly [property: string]: string | number;
}
