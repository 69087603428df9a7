/** Writes the response to one HTTP request: at once, or as a stream of events or text. */
import { randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { constants, gzip } from 'node:zlib';
import type { ApiResponse, WatchEvent } from '../../k8s/client/wire.ts';
import { bytesOf as bytesOfText } from '../../kernel/bytes.ts';
import { yamlText } from '../../lib/yaml/print.ts';
import type { ResponseListener } from './api-link.ts';
import { validStatus, encodeHeaders } from './http-head.ts';
import { type ResponseFormat, negotiateFormat } from './negotiate.ts';
import { RequestError } from './status.ts';
import { eventFrame, eventText, jsonText, prettyText, shapeOf } from './serialize-json.ts';

/** The buffer limit for a slow client. Above it the watch ends, and the client lists again. */
const maxBufferedBytes = 4 * 1024 * 1024;

/** The ms that a client gets to read the buffered data after its stream was ended. */
const drainMs = 10_000;

/** Smaller responses are not compressed: responsewriters' defaultGzipThresholdBytes. */
const minGzipBytes = 128 * 1024;

export class ResponseWriter implements ResponseListener {
  /** Called when the bridge ends the stream because the client is too slow. */
  onTooSlow: (() => void) | undefined;
  private readonly out: ServerResponse;
  private isStream = false;

  constructor(out: ServerResponse) {
    this.out = out;
  }

  response(response: ApiResponse, isStream: boolean): void {
    const { out } = this;
    if (out.headersSent || out.destroyed) return;
    if (!isStream) return sendResponse(out, response);
    this.isStream = true;
    out.writeHead(validStatus(response.status), { ...headersOf(response), ...auditOf(out.req) });
    // Node encodes headers as UTF-8 if they are flushed alone, but keeps them as they are before a
    // Buffer.
    out.write(Buffer.alloc(0));
    out.flushHeaders();
    // The response's body is the start of the stream.
    if (typeof response.body === 'string' && response.body !== '') this.write(response.body);
  }

  event(event: WatchEvent): void {
    const { out } = this;
    const { socket } = out;
    // HTTP/1.0 has no chunks, and a pipelined request has no socket until its turn.
    if (socket === null || !out.chunkedEncoding || out.writableEnded) {
      return this.write(eventText(event));
    }
    socket.write(eventFrame(event));
    this.limitBuffer();
  }

  data(_channel: number, text: string): void {
    this.write(textBytes(text));
  }

  end(): void {
    if (!this.out.writableEnded) this.out.end();
  }

  /** Handles the client closing its side of the connection. */
  halfClosed(): void {
    if (!this.isStream) return;
    this.onTooSlow?.();
    this.end();
  }

  private write(text: string | Buffer): void {
    const { out } = this;
    if (out.destroyed || out.writableEnded) return;
    out.write(text);
    this.limitBuffer();
  }

  /** Ends the stream if the client is not reading it. */
  private limitBuffer(): void {
    const { out } = this;
    if (out.writableLength <= maxBufferedBytes) return;
    this.onTooSlow?.();
    out.end();
    const timer = setTimeout(() => out.destroy(), drainMs);
    out.once('close', () => clearTimeout(timer));
  }
}

/** Sends a complete response in the format that the client asked for. */
export function sendResponse(out: ServerResponse, response: ApiResponse): void {
  const form = formOrPlain(out.req);
  const bytes = encodeBody(response, form);
  const headers: Record<string, string> = { ...headersOf(response), ...auditOf(out.req) };
  if (form.isYaml && isData(response)) headers['content-type'] = 'application/yaml';
  if (!form.isGzip || bytes.length <= minGzipBytes || !isData(response)) {
    return finish(out, response.status, headers, bytes);
  }
  gzip(bytes, { level: constants.Z_BEST_SPEED }, (problem, packed) => {
    if (problem !== null) return void out.destroy();
    headers['content-encoding'] = 'gzip';
    headers['vary'] = 'Accept-Encoding';
    finish(out, response.status, headers, packed);
  });
}

function finish(
  out: ServerResponse,
  status: number,
  headers: Record<string, string>,
  bytes: Buffer,
): void {
  if (out.destroyed || out.headersSent) return;
  out.writeHead(validStatus(status), { ...headers, 'content-length': bytes.length });
  out.end(out.req.method === 'HEAD' ? undefined : bytes);
}

/** Returns the requested format, or JSON if it is unsupported: the 406 needs a format too. */
function formOrPlain(message: IncomingMessage): ResponseFormat {
  try {
    return negotiateFormat(message);
  } catch (problem) {
    if (!(problem instanceof RequestError)) throw problem;
    return { isYaml: false, isPretty: true, isGzip: false };
  }
}

/** Whether the body is an API object instead of text. */
const isData = ({ body }: ApiResponse): boolean => typeof body === 'object' && body !== null;

const plainForm: ResponseFormat = { isYaml: false, isPretty: false, isGzip: false };

/** Encodes a response's body. A protobuf body is a string with one character per byte. */
export function encodeBody(response: ApiResponse, form: ResponseFormat = plainForm): Buffer {
  const { headers, body } = response;
  const isBinary = (headers?.['content-type'] ?? '').includes('protobuf');
  if (typeof body === 'string') return isBinary ? Buffer.from(body, 'latin1') : textBytes(body);
  if (body === null || body === undefined) return Buffer.alloc(0);
  if (form.isYaml) return Buffer.from(yamlText(shapeOf(body)));
  return Buffer.from(form.isPretty ? prettyText(body) : `${jsonText(body)}\n`);
}

/** Encodes text as bytes. Only text with surrogates needs the slow path. */
const textBytes = (text: string): Buffer =>
  /[\ud800-\udfff]/.test(text) ? Buffer.from(bytesOfText(text)) : Buffer.from(text);

/** Returns a response's headers in a form that Node can send. */
export function headersOf({ headers, body }: ApiResponse): Record<string, string> {
  const type = typeof body === 'string' ? 'text/plain; charset=utf-8' : 'application/json';
  return encodeHeaders({ 'cache-control': 'no-cache, private', 'content-type': type, ...headers });
}

/** Returns the client's Audit-ID, or a random one. */
function auditOf({ headers }: IncomingMessage): { 'audit-id': string } {
  const given = headers['audit-id'];
  return { 'audit-id': typeof given === 'string' && given !== '' ? given : randomUUID() };
}
