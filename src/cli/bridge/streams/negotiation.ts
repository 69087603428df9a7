/** Types and helpers for negotiating the protocol of an upgraded connection. */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { ApiResponse } from '../../../k8s/client/wire.ts';
import type { Accept } from './upgraded-call.ts';

/** A request to upgrade its connection. */
export interface UpgradeRequest {
  readonly message: IncomingMessage;
  readonly socket: Duplex;
  readonly head: Buffer;
}

/** The result of negotiation: a function that completes the handshake, or an error response. */
export type Negotiation = { readonly accept: Accept } | { readonly refusal: ApiResponse };

/** Returns the protocols that a client lists in a header, in order. */
export const offeredProtocols = ({ headers }: IncomingMessage, name: string): string[] =>
  String(headers[name] ?? '')
    .split(/ *, */)
    .filter((word) => word !== '');

/** Returns a plain-text response. */
export const textResponse = (status: number, body: string): ApiResponse => ({ status, body });
