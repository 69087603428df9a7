/** One request in flight, for both `fetch` and `http.request`. */
import type {
  NetworkFailure,
  OutgoingRequest,
  ResponseHead,
} from '../../images/node/calls/network/protocol.ts';
import { callHost } from '../engine.ts';
import { Handle, onHostEvent } from '../event-loop.ts';

export interface TransferListener {
  head(head: ResponseHead): void;
  piece(text: string): void;
  end(error: Error | undefined): void;
}

const transfers = new Map<number, Transfer>();

export class Transfer extends Handle {
  readonly listener: TransferListener;
  #id = 0;

  constructor(request: OutgoingRequest, listener: TransferListener) {
    super();
    this.listener = listener;
    try {
      this.#id = callHost<number>('startRequest', request);
      transfers.set(this.#id, this);
    } catch (error) {
      super.close();
      setImmediate(() => listener.end(error as Error));
    }
  }

  override close(): void {
    super.close();
    if (transfers.delete(this.#id)) callHost('releaseRequest', this.#id);
  }
}

export const errorOf = ({ message, ...properties }: NetworkFailure): Error =>
  Object.assign(new Error(message), properties);

onHostEvent('responseHead', (id: number, head: ResponseHead) =>
  transfers.get(id)?.listener.head(head),
);

onHostEvent('responseBody', (id: number) => {
  for (const text of callHost<string[]>('takeBody', id)) transfers.get(id)?.listener.piece(text);
});

onHostEvent('responseEnd', (id: number, failure: NetworkFailure | null) => {
  const transfer = transfers.get(id);
  transfer?.close();
  transfer?.listener.end(failure ? errorOf(failure) : undefined);
});
