/**
 * exec, attach and port-forward over WebSocket, in each protocol that the API server and the kubelet
 * take. Follows apiserver pkg/util/proxy/{streamtranslator,streamtunnel}.go, apimachinery
 * pkg/util/httpstream/wsstream and kubelet/cri/streaming/{remotecommand,portforward}/websocket.go.
 */
import { type WebSocket, WebSocketServer } from 'ws';
import type { ApiRequest } from '../../../k8s/client/wire.ts';
import { parseProblem } from '../../../lib/go/strconv.ts';
import { type Form, offeredBy, plain, type Upgrade } from './form.ts';
import { taken } from './over-spdy.ts';
import type { Carrier } from './spdy.ts';
import { spdyPorts } from './spdy-channels.ts';
import { hear, type Transport, webSocketCarrier, type WorldSide } from './transport.ts';
import { commandChannels, portChannels } from './web-socket-channels.ts';

/** The API server itself speaks it, and is a client of the kubelet's. */
const translated = 'v5.channel.k8s.io';
/** The kubelet's own, for commands and for ports; none at all is good, too. */
const commandProtocols = [
  'channel.k8s.io',
  'base64.channel.k8s.io',
  'v4.channel.k8s.io',
  'v4.base64.channel.k8s.io',
];
const portProtocols = ['v4.channel.k8s.io', 'v4.base64.channel.k8s.io'];

const tunnelProtocol = 'SPDY/3.1+portforward.k8s.io';
/** The same without the slash, which WebSocket's own tokens may not have. */
const tunnelToken = tunnelProtocol.replace('/', '-');

/** Answers with the one protocol that was chosen before the handshake. */
const sockets = new WebSocketServer({ noServer: true });
sockets.on('headers', (lines) => {
  lines.forEach((line, i) => (lines[i] = line.replace(tunnelToken, tunnelProtocol)));
});

const protocolHeader = 'sec-websocket-protocol';

/** The client's first protocol that is among these; undefined when all of its own are others. */
export function chosen(asked: Upgrade, known: readonly string[]): string | undefined {
  const offered = offeredBy(asked.message, protocolHeader);
  return offered.length === 0 ? '' : offered.find((name) => known.includes(name));
}

/** A container's streams, each a channel. */
export function commandOverWebSocket(asked: Upgrade, { query }: ApiRequest): Form {
  const isTranslated = offeredBy(asked.message, protocolHeader).includes(translated);
  const protocol = isTranslated ? translated : chosen(asked, commandProtocols);
  if (protocol === undefined) return unknownProtocol(asked, ['', ...commandProtocols]);
  return {
    accept: (world) =>
      opened(asked, protocol, (...ends) => commandChannels(...ends, world, query ?? {})),
  };
}

/** The words of wsstream's handshake, which answers with the status alone. */
export function unknownProtocol({ message }: Upgrade, known: readonly string[]): Form {
  const offered = offeredBy(message, protocolHeader).join(' ');
  const supported = known.join(' ');
  return {
    refusal: plain(
      403,
      `requested protocol(s) are not supported: [${offered}]; supports [${supported}]`,
    ),
  };
}

/** A Pod's ports: as SPDY within messages, or each two channels. */
export function forwardOverWebSocket(asked: Upgrade, { query }: ApiRequest): Form {
  if (offeredBy(asked.message, protocolHeader).includes(tunnelProtocol)) {
    return {
      accept: (world) => opened(asked, tunnelToken, (...ends) => tunnelled(...ends, world)),
    };
  }
  const ports = [query?.['ports'] ?? []].flat().flatMap((text) => text.split(','));
  const problem = portsProblem(ports);
  if (problem !== undefined) return { refusal: plain(400, problem) };
  const protocol = chosen(asked, portProtocols);
  if (protocol === undefined) return unknownProtocol(asked, ['', ...portProtocols]);
  const numbers = ports.map(Number);
  return {
    accept: (world) => opened(asked, protocol, (...ends) => portChannels(...ends, world, numbers)),
  };
}

/** In the words of kubelet/cri/streaming/portforward/websocket.go. */
function portsProblem(ports: readonly string[]): string | undefined {
  if (ports.length === 0) return 'query parameter "port" is required';
  if (ports.includes('')) return 'query parameter "port" cannot be empty';
  for (const port of ports) {
    const quoted = JSON.stringify(port);
    if (!/^\d+$/.test(port)) {
      return `unable to parse ${quoted} as a port: ${parseProblem('ParseUint', port)}`;
    }
    if (Number(port) < 1) return `port ${quoted} must be > 0`;
    if (Number(port) > 65_535) {
      const problem = parseProblem('ParseUint', port, 'value out of range');
      return `unable to parse ${quoted} as a port: ${problem}`;
    }
  }
  return undefined;
}

/** The handshake, with this protocol or with none (`''`); undefined when it fails after all. */
export function opened<Made>(
  { message, socket, head }: Upgrade,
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

/** SPDY's frames in a WebSocket's messages. */
function tunnelled(webSocket: WebSocket, carrier: Carrier, world: WorldSide): Transport {
  const transport = spdyPorts(carrier, world);
  const broken = () => webSocket.terminate();
  hear(
    webSocket,
    (bytes) => taken(transport, bytes, broken),
    () => world.gone(),
  );
  return transport;
}
