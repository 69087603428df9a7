/** Carries out one list of a description's rows. */
import { canonicalHeaderName } from '../../lib/go/header-name.ts';
import { quantityProblem, quantityValue } from '../../api/quantity.ts';
import { compute } from '../../host/cpu/compute.ts';
import { type Process, sleep } from '../../host/index.ts';
import {
  type HttpRequest,
  type HttpResponse,
  httpRequest,
  httpResponse,
} from '../../host/net/http.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import { formatNote } from '../../lib/notes/format.ts';
import { escapeHtml } from '../http-server.ts';
import { loopError, sendTo } from './calls.ts';
import { type ActionResult, runCommand } from './commands.ts';
import type { Effects, PageRow } from './description.ts';
import type { Variables } from './variables.ts';

export interface RowContext {
  readonly process: Process;
  readonly variables: Variables;
  /** The request that the rows answer. */
  readonly request?: HttpRequest;
  /** Whether a failure skips the remaining rows even if it has `onError`, as in a loop. */
  readonly stopsAtError?: boolean;
}

/** Why a list of rows ended early. A failure without `onError` has `error`. */
export interface RowsOutcome {
  readonly response?: HttpResponse | undefined;
  readonly exitCode?: number | undefined;
  readonly error?: string;
}

export function parseDuration(text: string): number | undefined {
  const ms = parseGoDuration(text);
  return ms !== undefined && ms >= 0 ? ms : undefined;
}

export const parseBytes = (text: string): number | undefined =>
  quantityProblem(text) === undefined && quantityValue(text) >= 0 ? quantityValue(text) : undefined;

export function* runRows(
  context: RowContext,
  rows: readonly PageRow[] = [],
): Coroutine<RowsOutcome> {
  const { process, variables } = context;
  for (const row of rows) {
    if (!process.isRunning) break;
    if (!applies(row, variables)) continue;
    const result = yield* runAction(context, row);
    if (result !== undefined) variables.local.set(row.as ?? 'result', result.text);
    const hasFailed = result?.isSuccess === false;
    const isInCycle = context.request !== undefined && result?.text.endsWith(loopError);
    if (hasFailed && (row.onError === undefined || isInCycle)) return { error: result.text };
    const effects = (hasFailed ? row.onError : undefined) ?? row;
    const error = yield* applyEffects(context, effects);
    if (error !== undefined) return { error };
    const response = responseOf(effects, variables) ?? result?.response;
    if (response !== undefined || effects.exit !== undefined)
      return { response, exitCode: effects.exit };
    if (hasFailed && context.stopsAtError) break;
  }
  return {};
}

const applies = ({ path, if: wanted, unless }: PageRow, variables: Variables): boolean =>
  (path === undefined || variables.match({ path })) &&
  (wanted === undefined || variables.match(wanted)) &&
  (unless === undefined || !variables.match(unless));

function* runAction(
  { process, variables, request }: RowContext,
  { run, call, proxy }: PageRow,
): Coroutine<(ActionResult & { readonly response?: HttpResponse }) | undefined> {
  if (run !== undefined) return yield* runCommand(process, run, variables.environmentFor(run));
  const target = call ?? proxy;
  if (target === undefined) return undefined;
  const [, method = 'GET', written = ''] = /^(?:([A-Z]+) +)?(.*)/s.exec(target) ?? [];
  const url = variables.fill(written);
  const forwards = request?.headers['max-forwards'];
  const own = httpRequest(method, '/', forwards === undefined ? {} : { 'max-forwards': forwards });
  const response = yield* sendTo(process, url, call === undefined ? (request ?? own) : own);
  if (typeof response === 'string') return { isSuccess: false, text: `${url}: ${response}` };
  const { status, reason, body } = response;
  if (call === undefined) return { isSuccess: true, text: body, response };
  return {
    isSuccess: status < 400,
    text: status < 400 ? body.trimEnd() : `${url}: ${status} ${reason}`,
  };
}

/** Returns an error message if a variable has made a duration or a quantity invalid. */
function* applyEffects(
  { process, variables }: RowContext,
  effects: Effects,
): Coroutine<string | undefined> {
  const { set = {}, count, log, notSimulated } = effects;
  for (const [name, value] of Object.entries(set))
    variables.shared.set(name, variables.fill(value));
  if (count !== undefined)
    variables.shared.set(count, String((Number(variables.get(count)) || 0) + 1));
  if (log !== undefined) process.print(variables.fill(log).replace(/\n?$/, '\n'));
  if (notSimulated !== undefined)
    process.printError(`${formatNote('notSimulated', { what: variables.fill(notSimulated) })}\n`);
  for (const field of ['memory', 'cpu', 'wait'] as const) {
    const written = effects[field];
    if (written === undefined || !process.isRunning) continue;
    const text = variables.fill(written);
    const amount = field === 'memory' ? parseBytes(text) : parseDuration(text);
    if (amount === undefined) return `invalid value "${text}" for ${written}`;
    if (field === 'memory') process.cgroup?.memory.use(process, amount);
    else yield* field === 'cpu' ? compute(process, amount) : sleep(amount);
  }
  return undefined;
}

const escapeMarkup = (text: string): string =>
  escapeHtml(text).replaceAll('"', '&quot;').replaceAll("'", '&#39;');

function contentTypeOf(body: string): string {
  if (body.startsWith('<')) return 'text/html; charset=utf-8';
  return /^(\{|\[\s*[{"\]])/.test(body) ? 'application/json' : 'text/plain; charset=utf-8';
}

function responseOf(
  { status, body, headers = {} }: Effects,
  variables: Variables,
): HttpResponse | undefined {
  if (status === undefined && body === undefined) return undefined;
  const text = body ?? '';
  const all = new Map([['Content-Type', contentTypeOf(text)]]);
  for (const [name, value] of Object.entries(headers))
    all.set(canonicalHeaderName(name), variables.fill(value).replaceAll(/\p{Cc}/gu, ' '));
  return httpResponse(
    status ?? 200,
    variables.fill(text, text.startsWith('<') ? escapeMarkup : undefined),
    Object.fromEntries([...all].filter(([, value]) => value !== '')),
  );
}
