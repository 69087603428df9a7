/**
 * exec, attach and port-forward over SPDY/3.1. kubectl uses it up to 1.30, and later as a fallback.
 */
import type { ApiRequest } from '../../../k8s/client/wire.ts';
import type { Negotiation, UpgradeRequest } from './negotiation.ts';
import { offeredProtocols, textResponse } from './negotiation.ts';
import type { Carrier } from './spdy.ts';
import { spdyCommand, spdyPorts, type SpdyTransport } from './spdy-channels.ts';
import { socketCarrier, type Transport } from './transport.ts';

const commandProtocol = 'v4.channel.k8s.io';
const forwardProtocol = 'portforward.k8s.io';

/** Negotiates the version of the stream protocol. */
export function negotiateSpdy(
  upgrade: UpgradeRequest,
  { query }: ApiRequest,
  isForward: boolean,
): Negotiation {
  const offered = offeredProtocols(upgrade.message, 'x-stream-protocol-version');
  const supported = isForward ? forwardProtocol : commandProtocol;
  if (offered.length > 0 && !offered.includes(supported)) {
    const text =
      `unable to upgrade: unable to negotiate protocol: client supports [${offered.join(' ')}], ` +
      `server accepts [${supported}]`;
    const headers = { 'x-accepted-stream-protocol-versions': supported };
    return { refusal: { ...textResponse(403, text), headers } };
  }
  const protocol = offered.length > 0 ? supported : undefined;
  return {
    accept: (world) =>
      acceptUpgrade(upgrade, protocol, (carrier) =>
        isForward ? spdyPorts(carrier, world) : spdyCommand(carrier, world, query ?? {}),
      ),
  };
}

function acceptUpgrade(
  { socket, head }: UpgradeRequest,
  protocol: string | undefined,
  make: (carrier: Carrier) => SpdyTransport,
): Transport {
  const version = protocol === undefined ? '' : `X-Stream-Protocol-Version: ${protocol}\r\n`;
  socket.write(
    'HTTP/1.1 101 Switching Protocols\r\n' +
      `Connection: Upgrade\r\nUpgrade: SPDY/3.1\r\n${version}\r\n`,
  );
  const transport = make(socketCarrier(socket));
  const take = (bytes: Buffer) => feedTransport(transport, bytes, () => socket.destroy());
  if (head.length > 0) socket.unshift(head);
  socket.on('data', take);
  socket.on('end', () => socket.end());
  return transport;
}

/** Passes bytes to a transport. Invalid SPDY closes only this connection. */
export function feedTransport(transport: SpdyTransport, bytes: Buffer, broken: () => void): void {
  try {
    transport.take(bytes);
  } catch {
    broken();
  }
}
