/** A request of the console's HTTP clients, which is sent with or without TLS. */
import { inServerFieldOrder } from '../../../api/field-order.ts';
import { type HttpResponse, httpRequest, isHttpResponse } from '../../../host/net/http.ts';
import { fromTls, overTls } from '../../../k8s/client/tls-port.ts';
import type { ApiRequest } from '../../../k8s/client/wire.ts';
import type { WebAddress } from '../../../lib/web/url.ts';

export interface ClientRequest {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
}

/** The CAs that a client trusts, its own certificate, and whether it asks for the server's. */
export type Handshake = Pick<ApiRequest, 'trust' | 'credential' | 'hello'>;

/** Builds the request message for an address: plain HTTP, or TLS for https. */
export function requestTo(
  { scheme, path, authority }: WebAddress,
  { method, headers, body }: ClientRequest,
  handshake: Handshake = {},
): unknown {
  const plain = httpRequest(method, path, { host: authority, ...headers }, body);
  if (scheme !== 'https') return plain;
  const message = overTls(plain);
  return { ...message, request: { ...message.request, ...handshake } };
}

/** Decodes a plain or TLS response. Returns undefined if the payload is not HTTP. */
export const responseOf = (payload: unknown): HttpResponse | undefined =>
  isHttpResponse(payload)
    ? payload
    : fromTls(payload, (body) => JSON.stringify(inServerFieldOrder(body), undefined, 2));

/** Whether a server without TLS has responded to an https request. */
export const isPlainResponseToTls = ({ scheme }: WebAddress, payload: unknown): boolean =>
  scheme === 'https' && isHttpResponse(payload);
