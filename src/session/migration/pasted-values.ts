/**
 * Adapts the values that an input copied from an earlier output: tokens, and a form's hidden fields.
 * Another release draws other uids and keys, so the values in the saved input are not valid there.
 */
import { homeOf } from '../../host/files/home.ts';
import type { TraceEntry } from '../../kernel/index.ts';
import { decodeBase64Url } from '../../lib/formats/base64.ts';
import { decodeForm, encodeForm, findForms } from '../../lib/web/html-form.ts';
import { isObject } from '../../lib/json.ts';
import { resolveUrl } from '../../lib/web/resolve-url.ts';
import { type PageResponse, visitOf } from '../../programs/browser/record.ts';
import type { Input } from '../../world/inputs/input.ts';
import type { ReplayEngine } from './replay-engine.ts';
import { tokenPattern } from './typed-words.ts';

/** The most seconds by which a release may issue the same token earlier or later. */
const maxShiftSeconds = 120;

export class PastedValues {
  private readonly engine: ReplayEngine;
  /** The tokens that the user could have copied in this replay. */
  private readonly tokens = new Set<string>();
  private page: PageResponse | undefined;

  constructor(engine: ReplayEngine) {
    this.engine = engine;
  }

  handleEntry(entry: TraceEntry): void {
    const { type, text } = entry.record;
    if (type === 'terminal' || type === 'output') this.collectTokens(String(text));
    const visit = visitOf(entry);
    if (visit?.state === 'loaded') this.page = visit.page;
  }

  /** Returns the adapted input, or the same object if it needs no change. */
  adapt(input: Input): Input {
    if (input.type === 'line') {
      const text = this.withCurrentTokens(input.text);
      return text === input.text ? input : { ...input, text };
    }
    if (input.type !== 'visit' || input.body === undefined) return input;
    const body = this.withCurrentTokens(this.withCurrentHiddenFields(input.url, input.body));
    return body === input.body ? input : { ...input, body };
  }

  private collectTokens(text: string): void {
    for (const [token] of text.matchAll(tokenPattern)) this.tokens.add(token);
  }

  private withCurrentTokens(text: string): string {
    return text.replaceAll(tokenPattern, (token) => {
      if (!this.tokens.has(token)) this.collectFromFiles();
      return this.tokens.has(token) ? token : (counterpartOf(token, this.tokens) ?? token);
    });
  }

  /** A token may also be copied from the editor. */
  private collectFromFiles(): void {
    const { definition, machines } = this.engine;
    const laptop = definition.machines.find(({ role }) => role === 'workstation');
    const files = machines.get(laptop?.name ?? '')?.files;
    const home = homeOf('workstation');
    for (const name of files?.list(home) ?? [])
      this.collectTokens(files?.read(`${home}/${name}`) ?? '');
  }

  /** Takes the hidden fields from the page, if exactly one of its forms posts to the address. */
  private withCurrentHiddenFields(url: string, body: string): string {
    const { page } = this;
    if (page === undefined) return body;
    const [form, other] = findForms(page.body).filter(
      ({ action }) => resolveUrl(action, page.url) === url,
    );
    if (form === undefined || other !== undefined) return body;
    const hidden = new Map(form.hidden);
    const fields = decodeForm(body);
    if (fields.every(([name, value]) => (hidden.get(name) ?? value) === value)) return body;
    return encodeForm(fields.map(([name, value]) => [name, hidden.get(name) ?? value]));
  }
}

/** Returns the token with the same account, audience and lifetime that was issued closest in time. */
function counterpartOf(old: string, tokens: Iterable<string>): string | undefined {
  const wanted = describeToken(old);
  let best: string | undefined;
  let bestShift = maxShiftSeconds;
  for (const token of tokens) {
    const { purpose, issuedAt } = describeToken(token);
    const shift = Math.abs(issuedAt - wanted.issuedAt);
    if (purpose === wanted.purpose && shift <= bestShift) [best, bestShift] = [token, shift];
  }
  return best;
}

function describeToken(token: string): { readonly purpose: string; readonly issuedAt: number } {
  try {
    const claims: unknown = JSON.parse(decodeBase64Url(token.split('.')[1] ?? '') ?? '');
    // A token in a Secret has no times.
    const { sub, aud, iat = 0, exp = 0 } = isObject(claims) ? claims : {};
    const purpose = JSON.stringify([sub, aud, Number(exp) - Number(iat)]);
    return { purpose, issuedAt: Number(iat) };
  } catch {
    // A mistyped token stays as it is.
    return { purpose: token, issuedAt: 0 };
  }
}
