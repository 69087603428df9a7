/**
 * Keeps the real API port open only while the simulated API server listens, so that real clients
 * get a real "connection refused" when it is down.
 */
import type { Server } from 'node:http';
import type { ServerMessage } from '../../k8s/client/wire.ts';
import type { ApiConnection, ApiLink } from './api-link.ts';
import { adminCredential } from './authenticator.ts';
import { listenBacklog } from './listen.ts';

/** Real ms between attempts to reach the API server. */
const retryMs = 250;

export class ApiPortMirror {
  private readonly server: Server;
  private readonly link: ApiLink;
  private readonly place: { readonly host: string; readonly port: number };
  private connection: ApiConnection | undefined;
  private retry: NodeJS.Timeout | undefined;
  private isStopped = false;

  /** @param server is already listening on this address. */
  constructor(server: Server, link: ApiLink, place: { host: string; port: number }) {
    this.server = server;
    this.link = link;
    this.place = place;
    // Another process has taken the port. Retry, since it may become free.
    server.on('error', () => this.retryLater());
    this.probe();
  }

  stop(): void {
    this.isStopped = true;
    clearTimeout(this.retry);
    this.connection?.close();
  }

  /** Opens a long-lived connection, which breaks when the API server stops. */
  private probe(): void {
    const connection = this.link.open((message) => this.onMessage(connection, message));
    this.connection = connection;
    const request = { method: 'GET', path: '/livez', credential: adminCredential } as const;
    connection.send({ type: 'request', id: 1, request });
  }

  private onMessage(connection: ApiConnection, message: ServerMessage): void {
    if (this.connection !== connection || this.isStopped) return;
    if (message.id >= 0) return this.open();
    this.connection = undefined;
    connection.close();
    // Existing connections find out on their own that the API server is gone.
    if (this.server.listening) this.server.close();
    this.retryLater();
  }

  private open(): void {
    if (!this.server.listening) this.server.listen({ ...this.place, backlog: listenBacklog });
  }

  private retryLater(): void {
    if (this.isStopped) return;
    clearTimeout(this.retry);
    this.retry = setTimeout(
      () => (this.connection === undefined ? this.probe() : this.open()),
      retryMs,
    );
  }
}
