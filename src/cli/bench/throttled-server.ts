/** Serves the built page with gzip, optionally throttled, and counts the bytes sent. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import http, { type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname } from 'node:path';
import { gzipSync } from 'node:zlib';
import { contentTypeOf } from '../bridge/static-files.ts';

export interface NetworkSpeed {
  readonly bytesPerSecond: number;
  /** The delay before each response starts. */
  readonly latencyMs: number;
}

/** The size of each write. Small chunks share the bandwidth more evenly between responses. */
const chunkBytes = 8_192;

export class ThrottledServer {
  /** The compressed size of all bodies sent. */
  bytes = 0;
  private readonly server: Server;
  private readonly root: string;
  private readonly speed: NetworkSpeed | undefined;
  private readonly bodies = new Map<string, Buffer>();
  /** The time at which all queued bytes will have been sent. */
  private freeAt = 0;

  constructor(root: string, speed?: NetworkSpeed) {
    this.root = root;
    this.speed = speed;
    this.server = http.createServer((message, out) => void this.respond(message.url ?? '/', out));
  }

  /** Listens on a free port and returns the page's URL. */
  async listen(): Promise<string> {
    await new Promise<void>((done) => this.server.listen(0, '127.0.0.1', done));
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}/`;
  }

  close(): void {
    this.server.close();
  }

  private async respond(url: string, out: ServerResponse): Promise<void> {
    const { pathname } = new URL(url, 'http://localhost');
    const file = this.root + (pathname === '/' ? '/index.html' : pathname);
    if (this.speed !== undefined) await pause(this.speed.latencyMs);
    if (!existsSync(file) || !statSync(file).isFile()) return void out.writeHead(404).end();
    const body = this.bodyOf(file);
    out.writeHead(200, {
      'content-type': contentTypeOf(file),
      'content-length': body.length,
      'cache-control': file.includes('/assets/') ? 'max-age=31536000, immutable' : 'no-cache',
      ...(isCompressed(file) ? {} : { 'content-encoding': 'gzip' }),
    });
    for (let at = 0; at < body.length; at += chunkBytes) {
      const part = body.subarray(at, at + chunkBytes);
      await this.throttle(part.length);
      this.bytes += part.length;
      out.write(part);
    }
    out.end();
  }

  private bodyOf(file: string): Buffer {
    const known = this.bodies.get(file);
    if (known !== undefined) return known;
    const text = readFileSync(file);
    const body = isCompressed(file) ? text : gzipSync(text, { level: 9 });
    this.bodies.set(file, body);
    return body;
  }

  /** Waits until this many more bytes have been sent. */
  private async throttle(bytes: number): Promise<void> {
    if (this.speed === undefined) return;
    const now = performance.now();
    this.freeAt = Math.max(now, this.freeAt) + (bytes / this.speed.bytesPerSecond) * 1_000;
    await pause(this.freeAt - now);
  }
}

const isCompressed = (file: string): boolean => extname(file) === '.woff2';

const pause = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));
