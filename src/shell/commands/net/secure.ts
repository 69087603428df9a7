/** What the console's clients of HTTP send for an address, with TLS or without, and what comes back. */
import { inServerFieldOrder } from '../../../api/field-order.ts';
import { type HttpResponse, httpRequest, isHttpResponse } from '../../../host/net/http.ts';
import { fromTls, overTls } from '../../../k8s/client/tls-port.ts';
import type { ApiRequest } from '../../../k8s/client/wire.ts';
import type { WebAddress } from './url.ts';

export interface Asked {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
}

/** Whom a client believes, and the certificate that it shows. */
export type Handshake = Pick<ApiRequest, 'trust' | 'credential'>;

/** The message that asks for an address, as its scheme wants it. */
export function requestTo(
  { scheme, path, authority }: WebAddress,
  { method, headers, body }: Asked,
  handshake: Handshake = {},
): unknown {
  const plain = httpRequest(method, path, { host: authority, ...headers }, body);
  if (scheme !== 'https') return plain;
  const message = overTls(plain);
  return { ...message, request: { ...message.request, ...handshake } };
}

/** An answer of either kind; undefined when it is no HTTP. */
export const responseOf = (payload: unknown): HttpResponse | undefined =>
  isHttpResponse(payload)
    ? payload
    : fromTls(payload, (body) => JSON.stringify(inServerFieldOrder(body), undefined, 2));

/** Whether a server without TLS has answered to who asked with it. */
export const isPlainAnswer = ({ scheme }: WebAddress, payload: unknown): boolean =>
  scheme === 'https' && isHttpResponse(payload);
