/** The classes `Request` and `Response` of the Fetch standard. */
import type { ReadableStream } from 'web-streams-polyfill';
import { missingFunctions } from '../errors.ts';
import { BodyContent, defaultContentType } from './body.ts';
import { parseFetchUrl } from './fetch-url.ts';
import { Headers, type HeadersInit } from './headers.ts';
import { refuseOptions } from './tls-options.ts';
import { toBytes, toUnicode } from './wire-text.ts';

/** A body refers to its response through the pending fetch, so QuickJS would never free it in a WeakMap. */
const content = Symbol('content');

export const readBody = async (message: Message): Promise<string> =>
  (await message[content]?.read()) ?? '';

function copyBody(message: Message): BodyContent | undefined {
  const [kept, copy] = message[content]?.tee() ?? [];
  message[content] = kept;
  return copy;
}

class Message {
  declare [content]: BodyContent | undefined;
  readonly headers: Headers;

  constructor(body: unknown, headers: HeadersInit | undefined) {
    Object.defineProperty(this, content, { writable: true });
    this.headers = new Headers(headers);
    if (body instanceof BodyContent) this[content] = body;
    else if (body !== undefined && body !== null) {
      this[content] = BodyContent.from(body);
      const type = defaultContentType(body);
      if (type && !this.headers.has('content-type')) this.headers.set('content-type', type);
    }
  }

  get body(): ReadableStream<Uint8Array> | null {
    return this[content]?.stream ?? null;
  }

  get bodyUsed(): boolean {
    return this[content]?.isUsed ?? false;
  }

  async text(): Promise<string> {
    const text = toUnicode(await readBody(this));
    return text.startsWith('\ufeff') ? text.slice(1) : text;
  }

  async json(): Promise<unknown> {
    return JSON.parse(await this.text());
  }

  async bytes(): Promise<Uint8Array> {
    return toBytes(await readBody(this));
  }

  async arrayBuffer(): Promise<ArrayBufferLike> {
    return (await this.bytes()).buffer;
  }
}

Object.assign(Message.prototype, missingFunctions('Reading a body as ', 'blob formData'));

export interface RequestInit {
  readonly method?: string;
  readonly headers?: HeadersInit;
  readonly body?: unknown;
  readonly redirect?: string;
  readonly signal?: AbortSignal | null;
}

export class Request extends Message {
  readonly method: string;
  readonly url: string;
  readonly redirect: string;
  readonly signal: AbortSignal;

  constructor(input: unknown, given?: RequestInit | null) {
    const init = given ?? {};
    const base = input instanceof Request ? input : undefined;
    super(init.body ?? (base && base[content]), init.headers ?? base?.headers);
    refuseOptions(init, ['dispatcher', 'integrity']);
    const method = init.method ?? base?.method ?? 'GET';
    // The standard leaves `patch` in lower case.
    this.method = /^(delete|get|head|options|post|put)$/i.test(method)
      ? method.toUpperCase()
      : method;
    this.url = base?.url ?? parseFetchUrl(String(input)).href;
    this.redirect = init.redirect ?? base?.redirect ?? 'follow';
    this.signal = init.signal ?? base?.signal ?? new AbortController().signal;
    if (this[content] && ['GET', 'HEAD'].includes(this.method))
      throw new TypeError('Request with GET/HEAD method cannot have body.');
  }

  clone(): Request {
    return new Request(this, { method: this.method, body: copyBody(this) });
  }
}

interface ResponseInit {
  readonly status?: number;
  readonly statusText?: string;
  readonly headers?: HeadersInit;
}

export class Response extends Message {
  readonly status: number;
  readonly statusText: string;
  readonly redirected: boolean = false;
  readonly type: string = 'default';
  readonly url: string = '';

  constructor(body?: unknown, { status = 200, statusText = '', headers }: ResponseInit = {}) {
    super(body, headers);
    if (status < 200 || status > 599)
      throw new RangeError('init["status"] must be in the range of 200 to 599, inclusive.');
    this.status = status;
    this.statusText = statusText;
  }

  static json(value: unknown, init?: ResponseInit): Response {
    const response = new Response(BodyContent.from(JSON.stringify(value)), init);
    if (!response.headers.has('content-type'))
      response.headers.set('content-type', 'application/json');
    return response;
  }

  static redirect(url: string, status = 302): Response {
    return new Response(null, { status, headers: { location: new URL(url).href } });
  }

  get ok(): boolean {
    return this.status >= 200 && this.status < 300;
  }

  clone(): Response {
    return Object.assign(new Response(copyBody(this)), this, {
      headers: new Headers(this.headers),
    });
  }
}
