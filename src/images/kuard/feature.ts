/** The interface of kuard's features, and the helpers that they share. */
import type { Process } from '../../host/index.ts';
import { type HttpRequest, type HttpResponse, httpResponse } from '../../host/net/http.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { isObject, type Json, type JsonObject } from '../../lib/json.ts';
import { escapeHtml } from '../http-server.ts';
import { slashTime } from '../log-times.ts';

/** A response, or the work of a thread that returns one. */
export type Reply = HttpResponse | ((thread: Process) => Coroutine<HttpResponse>);

/** A part of kuard with an API and a page. */
export interface Feature {
  readonly title: string;
  /** The path below which its API is. */
  readonly base: string;
  /** @param route the method and the path below `base`, such as `GET /api`. */
  api(route: string, request: HttpRequest): Reply | undefined;
  /** Applies the submitted fields, if there are any, and renders the page's content. */
  page(fields: ReadonlyMap<string, string>, render: (html: string) => HttpResponse): Reply;
}

/** The number of probes and of keygen's lines that kuard remembers. */
export const historyLength = 20;

export const log = (process: Process, text: string): void =>
  process.writeError(`${slashTime(process.site.clock)} ${text}\n`);

export const plainText = (status: number, text: string): HttpResponse =>
  httpResponse(status, text, { 'Content-Type': 'text/plain; charset=utf-8' });

export const html = (text: string): HttpResponse =>
  httpResponse(200, text, { 'Content-Type': 'text/html; charset=utf-8' });

export const json = (value: Json): HttpResponse =>
  httpResponse(200, `${JSON.stringify(value)}\n`, { 'Content-Type': 'application/json' });

export const table = (rows: readonly (readonly (string | number)[])[]): string =>
  `<table cellpadding="4">\n${rows.map((row) => `<tr>${row.map((cell) => `<td>${escapeHtml(String(cell))}</td>`).join('')}</tr>\n`).join('')}</table>\n`;

/** Returns a form with a button for each label, which submits its value under `name`. */
export const buttons = (name: string, values: Readonly<Record<string, number>>): string =>
  `<form method="post">${Object.entries(values)
    .map(([label, value]) => `<button name="${name}" value="${value}">${label}</button>`)
    .join(' ')}</form>\n`;

/** Passes on a JSON body that has the fields and types of `defaults`. Responds with 400 to any other. */
export function withBody<Body extends JsonObject>(
  request: HttpRequest,
  defaults: Body,
  use: (body: Body) => Reply,
): Reply {
  let given: unknown;
  try {
    given = JSON.parse(request.body);
  } catch {
    return plainText(400, 'the body is not valid JSON\n');
  }
  if (!isObject(given)) return plainText(400, 'the body is not a JSON object\n');
  const body: Record<string, Json | undefined> = { ...defaults };
  for (const [written, value] of Object.entries(given)) {
    // Go ignores the letter case of a key, and unknown keys.
    const key = Object.keys(defaults).find((one) => one.toLowerCase() === written.toLowerCase());
    if (key === undefined || value === null) continue;
    if (
      typeof value !== typeof defaults[key] ||
      (typeof value === 'number' && !Number.isInteger(value))
    )
      return plainText(400, `json: cannot unmarshal ${typeof value} into Go struct field ${key}\n`);
    body[key] = value;
  }
  return use(body as Body);
}

/** Runs a coroutine beside the server, until either ends. */
export function startThread(parent: Process, work: (thread: Process) => Coroutine): Process {
  const main = function* (own: Process): Coroutine<number> {
    yield* work(own);
    return 0;
  };
  const thread = parent.machine.spawn({
    program: { name: 'kuard', main },
    args: parent.args,
    parent,
  });
  parent.onExit(() => thread.end(0));
  return thread;
}
