import type {
  ApiRequest,
  ApiResponse,
  ClientMessage,
  ServerMessage,
  WatchEvent,
} from '../../k8s/client/wire.ts';
import type { Completion } from '../../lib/terminal/tab-completion.ts';

/** One client's connection to the API server of a world. */
export interface ApiConnection {
  send(message: ClientMessage): void;
  /** Closes the connection, which cancels all its requests. */
  close(): void;
}

/** Opens connections from the bridge to a world's API server. */
export interface ApiLink {
  /** @param cluster one of the world's clusters, if it has several. */
  open(onMessage: (message: ServerMessage) => void, cluster?: string): ApiConnection;
  /** Completes a line for a shell in a Pod, given as `default/web`. */
  complete?(pod: string, line: string, cluster?: string): Completion | undefined;
}

/** Receives the response to one request. */
export interface ResponseListener {
  response(response: ApiResponse, isStream: boolean): void;
  event(event: WatchEvent): void;
  /** `text` encodes bytes as in kernel/bytes.ts. */
  data(channel: number, text: string, isEnd: boolean): void;
  end(): void;
}

/** A handle to a sent request, to stream data to it or cancel it. */
export interface ApiCall {
  data(channel: number, text: string, isEnd?: boolean): void;
  cancel(): void;
}

/** Multiplexes one client's requests over a connection, matching responses by id. */
export class BridgeClient {
  readonly link: ApiLink;
  private readonly connection: ApiConnection;
  private readonly listeners = new Map<number, ResponseListener>();
  private lastId = 0;

  private readonly lost: () => void;

  /** @param lost called when the API server is unreachable or the connection breaks. */
  constructor(link: ApiLink, lost: () => void) {
    this.link = link;
    this.lost = lost;
    this.connection = link.open((message) => this.onMessage(message));
  }

  call(request: ApiRequest, listener: ResponseListener): ApiCall {
    const id = (this.lastId += 1);
    this.listeners.set(id, listener);
    this.connection.send({ type: 'request', id, request });
    return {
      data: (channel, text, isEnd) => {
        if (!this.listeners.has(id)) return;
        this.connection.send({
          type: 'data',
          id,
          channel,
          text,
          ...(isEnd === true ? { isEnd } : {}),
        });
      },
      cancel: () => {
        if (this.listeners.delete(id)) this.connection.send({ type: 'cancel', id });
      },
    };
  }

  close(): void {
    this.listeners.clear();
    this.connection.close();
  }

  private onMessage(message: ServerMessage): void {
    if (message.id < 0) return this.lost();
    const listener = this.listeners.get(message.id);
    if (listener === undefined) return;
    try {
      this.dispatch(listener, message);
    } catch (problem) {
      // The simulation is the caller here: an error for one client must not stop it for all.
      console.error('kubarium: cannot write a response:', problem);
      this.lost();
    }
  }

  private dispatch(listener: ResponseListener, message: ServerMessage): void {
    switch (message.type) {
      case 'response':
        if (message.isStream !== true) this.listeners.delete(message.id);
        return listener.response(message.response, message.isStream === true);
      case 'event':
        return listener.event(message.event);
      case 'data':
        return listener.data(message.channel, message.text, message.isEnd ?? false);
      case 'end':
        this.listeners.delete(message.id);
        listener.end();
    }
  }
}
