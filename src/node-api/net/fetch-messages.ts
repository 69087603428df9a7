/** The classes `Request` and `Response` of the Fetch standard. */
import type { ReadableStream } from 'web-streams-polyfill';
import { missingFunctions } from '../errors.ts';
import { BodyContent, defaultContentType } from './body.ts';
import { parseFetchUrl } from './fetch-url.ts';
import { Headers, type HeadersInit } from './headers.ts';
import { refuseOptions } from './tls-options.ts';
import { toBytes, toUnicode } from './wire-text.ts';

const contents = new WeakMap<Message, BodyContent | undefined>();

export const readBody = async (message: Message): Promise<string> =>
  (await contents.get(message)?.read()) ?? '';

function copyBody(message: Message): BodyContent | undefined {
  const [kept, copy] = contents.get(message)?.tee() ?? [];
  contents.set(message, kept);
  return copy;
}

class Message {
  readonly headers: Headers;

  constructor(body: unknown, headers: HeadersInit | undefined) {
    this.headers = new Headers(headers);
    if (body instanceof BodyContent) contents.set(this, body);
    else if (body !== undefined && body !== null) {
      contents.set(this, BodyContent.from(body));
      const type = defaultContentType(body);
      if (type && !this.headers.has('content-type')) this.headers.set('content-type', type);
    }
  }

  get body(): ReadableStream<Uint8Array> | null {
    return contents.get(this)?.stream ?? null;
  }

  get bodyUsed(): boolean {
    return contents.get(this)?.isUsed ?? false;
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
    super(init.body ?? (base && contents.get(base)), init.headers ?? base?.headers);
    refuseOptions(init, ['dispatcher', 'integrity']);
    const method = init.method ?? base?.method ?? 'GET';
    // The standard leaves `patch` in lower case.
    this.method = /^(delete|get|head|options|post|put)$/i.test(method)
      ? method.toUpperCase()
      : method;
    this.url = base?.url ?? parseFetchUrl(String(input)).href;
    this.redirect = init.redirect ?? base?.redirect ?? 'follow';
    this.signal = init.signal ?? base?.signal ?? new AbortController().signal;
    if (contents.has(this) && ['GET', 'HEAD'].includes(this.method))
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
