/**
 * exec, attach and port-forward over WebSocket, in every protocol that the API server and the
 * kubelet accept. Follows apiserver pkg/util/proxy/{streamtranslator,streamtunnel}.go, apimachinery
 * pkg/util/httpstream/wsstream and kubelet/cri/streaming/{remotecommand,portforward}/websocket.go.
 */
import { type WebSocket, WebSocketServer } from 'ws';
import type { ApiRequest } from '../../../k8s/client/wire.ts';
import { strconvError } from '../../../lib/go/strconv.ts';
import {
  type Negotiation,
  offeredProtocols,
  textResponse,
  type UpgradeRequest,
} from './negotiation.ts';
import { feedTransport } from './over-spdy.ts';
import type { Carrier } from './spdy.ts';
import { spdyPorts } from './spdy-channels.ts';
import { readWebSocket, type Transport, webSocketCarrier, type WorldSide } from './transport.ts';
import { commandChannels, portChannels } from './web-socket-channels.ts';

/** The API server terminates this protocol, and translates it for the kubelet. */
const translated = 'v5.channel.k8s.io';
/** The kubelet's protocols for commands and for ports. No subprotocol is valid too. */
const commandProtocols = [
  'channel.k8s.io',
  'base64.channel.k8s.io',
  'v4.channel.k8s.io',
  'v4.base64.channel.k8s.io',
];
const portProtocols = ['v4.channel.k8s.io', 'v4.base64.channel.k8s.io'];

const tunnelProtocol = 'SPDY/3.1+portforward.k8s.io';
/** `tunnelProtocol` without the slash, which is not allowed in WebSocket tokens. */
const tunnelToken = tunnelProtocol.replace('/', '-');

/** Completes handshakes with the protocol that was chosen beforehand. */
const sockets = new WebSocketServer({ noServer: true });
sockets.on('headers', (lines) => {
  lines.forEach((line, i) => (lines[i] = line.replace(tunnelToken, tunnelProtocol)));
});

const protocolHeader = 'sec-websocket-protocol';

/**
 * Returns the client's first known protocol, `''` if it offers none, or undefined if none is known.
 */
export function chooseProtocol(
  upgrade: UpgradeRequest,
  known: readonly string[],
): string | undefined {
  const offered = offeredProtocols(upgrade.message, protocolHeader);
  return offered.length === 0 ? '' : offered.find((name) => known.includes(name));
}

/** Negotiates exec or attach, with one channel per stream. */
export function commandOverWebSocket(upgrade: UpgradeRequest, { query }: ApiRequest): Negotiation {
  const isTranslated = offeredProtocols(upgrade.message, protocolHeader).includes(translated);
  const protocol = isTranslated ? translated : chooseProtocol(upgrade, commandProtocols);
  if (protocol === undefined) return unknownProtocol(upgrade, ['', ...commandProtocols]);
  return {
    accept: (world) =>
      acceptWebSocket(upgrade, protocol, (...ends) => commandChannels(...ends, world, query ?? {})),
  };
}

/** Returns the error of wsstream's handshake. Upstream sends only the status. */
export function unknownProtocol(
  { message }: UpgradeRequest,
  known: readonly string[],
): Negotiation {
  const offered = offeredProtocols(message, protocolHeader).join(' ');
  const supported = known.join(' ');
  return {
    refusal: textResponse(
      403,
      `requested protocol(s) are not supported: [${offered}]; supports [${supported}]`,
    ),
  };
}

/** Negotiates port-forward: SPDY tunnelled in messages, or two channels per port. */
export function forwardOverWebSocket(upgrade: UpgradeRequest, { query }: ApiRequest): Negotiation {
  if (offeredProtocols(upgrade.message, protocolHeader).includes(tunnelProtocol)) {
    return {
      accept: (world) =>
        acceptWebSocket(upgrade, tunnelToken, (...ends) => tunnelTransport(...ends, world)),
    };
  }
  const ports = [query?.['ports'] ?? []].flat().flatMap((text) => text.split(','));
  const problem = portsProblem(ports);
  if (problem !== undefined) return { refusal: textResponse(400, problem) };
  const protocol = chooseProtocol(upgrade, portProtocols);
  if (protocol === undefined) return unknownProtocol(upgrade, ['', ...portProtocols]);
  const numbers = ports.map(Number);
  return {
    accept: (world) =>
      acceptWebSocket(upgrade, protocol, (...ends) => portChannels(...ends, world, numbers)),
  };
}

/** Validates ports, with the messages of kubelet/cri/streaming/portforward/websocket.go. */
function portsProblem(ports: readonly string[]): string | undefined {
  if (ports.length === 0) return 'query parameter "port" is required';
  if (ports.includes('')) return 'query parameter "port" cannot be empty';
  for (const port of ports) {
    const quoted = JSON.stringify(port);
    if (!/^\d+$/.test(port)) {
      return `unable to parse ${quoted} as a port: ${strconvError('ParseUint', port)}`;
    }
    if (Number(port) < 1) return `port ${quoted} must be > 0`;
    if (Number(port) > 65_535) {
      const problem = strconvError('ParseUint', port, 'value out of range');
      return `unable to parse ${quoted} as a port: ${problem}`;
    }
  }
  return undefined;
}

/** Completes the handshake with a protocol, or with none (`''`). Returns undefined if it fails. */
export function acceptWebSocket<Made>(
  { message, socket, head }: UpgradeRequest,
  protocol: string,
  make: (webSocket: WebSocket, carrier: Carrier) => Made,
): Made | undefined {
  let made: Made | undefined;
  if (protocol === '') delete message.headers[protocolHeader];
  else message.headers[protocolHeader] = protocol;
  sockets.handleUpgrade(message, socket, head, (webSocket) => {
    made = make(webSocket, webSocketCarrier(webSocket, socket));
  });
  return made;
}

/** Creates a transport for SPDY frames inside WebSocket messages. */
function tunnelTransport(webSocket: WebSocket, carrier: Carrier, world: WorldSide): Transport {
  const transport = spdyPorts(carrier, world);
  const broken = () => webSocket.terminate();
  readWebSocket(
    webSocket,
    (bytes) => feedTransport(transport, bytes, broken),
    () => world.disconnected(),
  );
  return transport;
}
