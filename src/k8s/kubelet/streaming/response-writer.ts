/**
 * The kubelet's response to one request: either complete, or a stream with channels that ends with
 * a Status on the error channel. Upstream: kubelet/cri/streaming/remotecommand and apimachinery
 * pkg/util/remotecommand.
 *
 * Simplified (kubectl exec, attach and cp): The kubelet always uses version 4 of the streaming
 * protocol.
 */
import type { Json } from '../../../lib/json.ts';
import type { Connection } from '../../../host/index.ts';
import { channels, type ServerMessage } from '../../client/wire.ts';

/** Receives the data that the client sends on a stream's channels. */
export interface StreamSession {
  data?(channel: number, text: string, isEnd: boolean): void;
  /** The client is gone. */
  ended?(): void;
}

/** Answers one request on its connection. */
export class ResponseWriter {
  private readonly connection: Connection;
  private readonly id: number;
  private isOver = false;

  constructor(connection: Connection, id: number) {
    this.connection = connection;
    this.id = id;
  }

  respond(status: number, body: Json): void {
    this.send({ type: 'response', id: this.id, response: { status, body } });
    this.isOver = true;
  }

  /** Responds with an error Status. */
  status(status: { readonly code?: number }): void {
    this.respond(status.code ?? 500, status as unknown as Json);
  }

  openStream(status: number): void {
    this.send({ type: 'response', id: this.id, response: { status, body: null }, isStream: true });
  }

  data(channel: number, text: string, isEnd = false): void {
    this.send({ type: 'data', id: this.id, channel, text, ...(isEnd ? { isEnd } : {}) });
  }

  /** Sends the command's exit code on the error channel and ends the stream. */
  exit(code: number): void {
    const failure = {
      status: 'Failure',
      message:
        'command terminated with non-zero exit code: ' +
        `error executing command [], exit code ${code}`,
      reason: 'NonZeroExitCode',
      details: { causes: [{ reason: 'ExitCode', message: String(code) }] },
    };
    this.endWithStatus(code === 0 ? { status: 'Success' } : failure);
  }

  /** Reports that the command could not be run. */
  error(message: string): void {
    this.endWithStatus({
      status: 'Failure',
      message: `Internal error occurred: ${message}`,
      reason: 'InternalError',
      details: { causes: [{ message }] },
      code: 500,
    });
  }

  end(): void {
    this.send({ type: 'end', id: this.id });
    this.isOver = true;
  }

  /** Discards further output, because the client is gone. */
  mute(): void {
    this.isOver = true;
  }

  private endWithStatus(status: Readonly<Record<string, Json>>): void {
    this.data(channels.error, JSON.stringify({ metadata: {}, ...status }));
    this.end();
  }

  private send(message: ServerMessage): void {
    if (!this.isOver && this.connection.isOpen) this.connection.send(message);
  }
}
