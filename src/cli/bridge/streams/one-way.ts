/**
 * One-way streams over WebSocket: watches, with one message per event, and container logs. Follows
 * apiserver pkg/endpoints/handlers/watch.go (HandleWS) and apimachinery
 * pkg/util/httpstream/wsstream/stream.go. Java's fabric8 client and Headlamp try this first.
 */
import type { ApiResponse, WatchEvent } from '../../../k8s/client/wire.ts';
import { bytesOf } from '../../../kernel/bytes.ts';
import type { ApiCall, ResponseListener } from '../api-link.ts';
import { eventText } from '../serialize-json.ts';
import { offeredProtocols, type UpgradeRequest } from './negotiation.ts';
import { chooseProtocol, acceptWebSocket, unknownProtocol } from './over-web-socket.ts';
import type { Carrier } from './spdy.ts';
import { readWebSocket } from './transport.ts';

/** Without a subprotocol, bytes are sent as they are. */
const logProtocols = ['binary.k8s.io', 'base64.binary.k8s.io'];

export class OneWayCall implements ResponseListener {
  call: ApiCall | undefined;
  private readonly upgrade: UpgradeRequest;
  private readonly isWatch: boolean;
  private readonly refuse: (response: ApiResponse) => void;
  private carrier: Carrier | undefined;
  private isBase64 = false;

  constructor(upgrade: UpgradeRequest, isWatch: boolean, refuse: (response: ApiResponse) => void) {
    this.upgrade = upgrade;
    this.isWatch = isWatch;
    this.refuse = refuse;
  }

  response(response: ApiResponse, isStream: boolean): void {
    if (response.status !== 200) return this.refuse(response);
    const protocol = this.protocol();
    if (protocol === undefined) {
      this.call?.cancel();
      const form = unknownProtocol(this.upgrade, ['', ...logProtocols]);
      return 'refusal' in form ? this.refuse(form.refusal) : undefined;
    }
    this.isBase64 = protocol.startsWith('base64.');
    this.carrier = acceptWebSocket(this.upgrade, protocol, (webSocket, carrier) => {
      // Ignore the client's messages; only its close matters.
      readWebSocket(webSocket, ignore, () => this.call?.cancel());
      return carrier;
    });
    if (this.carrier === undefined) return this.call?.cancel();
    // An empty message marks the start of the log.
    if (!this.isWatch) this.write('');
    if (typeof response.body === 'string' && response.body !== '') this.write(response.body);
    if (!isStream) this.end();
  }

  event(event: WatchEvent): void {
    this.carrier?.write(eventText(event));
  }

  data(_channel: number, text: string): void {
    if (text !== '') this.write(text);
  }

  end(): void {
    this.carrier?.end();
  }

  /** Returns the subprotocol. A watch accepts whichever one the client offers first. */
  private protocol(): string | undefined {
    if (!this.isWatch) return chooseProtocol(this.upgrade, logProtocols);
    return offeredProtocols(this.upgrade.message, 'sec-websocket-protocol')[0] ?? '';
  }

  private write(text: string): void {
    const bytes = Buffer.from(bytesOf(text));
    this.carrier?.write(this.isBase64 ? bytes.toString('base64') : bytes);
  }
}

const ignore = (): void => undefined;
