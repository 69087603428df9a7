/** Serves the built page as `npm start` does, optionally throttled, and counts the bytes sent. */
import { readdirSync } from 'node:fs';
import http, { type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { fileResponse } from '../bridge/static-files.ts';
import { isCompressible } from '../compression/encodings.ts';

export interface NetworkSpeed {
  readonly bytesPerSecond: number;
  /** The delay before each response starts. */
  readonly latencyMs: number;
  /** The only compression that the server has. */
  readonly encoding?: string;
}

/** A slow mobile connection: 1.6 Mbit/s, 150 ms. */
export const slowNetwork: NetworkSpeed = { bytesPerSecond: 200_000, latencyMs: 150 };

/** The size of each write. Small chunks share the bandwidth more evenly between responses. */
const chunkBytes = 8_192;

export class ThrottledServer {
  /** The compressed size of all bodies sent. */
  bytes = 0;
  private readonly server: Server;
  private readonly root: string;
  private readonly speed: NetworkSpeed | undefined;
  /** The time at which all queued bytes will have been sent. */
  private freeAt = 0;

  constructor(root: string, speed?: NetworkSpeed) {
    this.root = root;
    this.speed = speed;
    this.server = http.createServer((message, out) => void this.respond(message.url ?? '/', out));
  }

  /** Listens on a free port and returns the page's URL. */
  async listen(): Promise<string> {
    // An earlier release has no compressed copies, and compressing must not count as loading.
    for (const name of readdirSync(`${this.root}/assets`).filter(isCompressible))
      await fileResponse(this.root, `/assets/${name}`, this.encodingHeader);
    await new Promise<void>((done) => this.server.listen(0, '127.0.0.1', done));
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}/`;
  }

  private get encodingHeader(): Record<string, string> {
    return { 'accept-encoding': this.speed?.encoding ?? 'br' };
  }

  close(): void {
    this.server.close().closeAllConnections();
  }

  private async respond(url: string, out: ServerResponse): Promise<void> {
    if (this.speed !== undefined) await pause(this.speed.latencyMs);
    const {
      status,
      headers,
      body = Buffer.of(),
    } = await fileResponse(this.root, url, { ...out.req.headers, ...this.encodingHeader });
    out.writeHead(status, headers);
    for (let at = 0; at < body.length && !out.destroyed; at += chunkBytes) {
      const part = body.subarray(at, at + chunkBytes);
      await this.throttle(part.length);
      this.bytes += part.length;
      out.write(part);
    }
    out.end();
  }

  /** Waits until this many more bytes have been sent. */
  private async throttle(bytes: number): Promise<void> {
    if (this.speed === undefined) return;
    const now = performance.now();
    this.freeAt = Math.max(now, this.freeAt) + (bytes / this.speed.bytesPerSecond) * 1_000;
    await pause(this.freeAt - now);
  }
}

const pause = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));
