/**
 * Loads a page as Chromium does: resolves the name, connects, sends the request, follows redirects,
 * then fetches stylesheets and images.
 *
 * Simplified (The internet and the browser): The laptop's browser opens a new connection for each
 * request, so a reload may reach another Pod. A real browser reuses its connection. There are no
 * scripts, no cache and no favicon requests.
 */
import type { Process, Program } from '../../host/index.ts';
import { byteLength } from '../../kernel/bytes.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type FetchFailure, fetchUrl } from './fetch-url.ts';
import type { Subresource, PageResponse, VisitRecord } from './record.ts';

/** Comments and scripts are not searched for tags. */
const commentsAndScripts = /<!--[\s\S]*?-->|<script\b[\s\S]*?<\/script>/gi;
const tags = /<(img|link)\b((?:[^"'>]|"[^"]*"|'[^']*'){0,4000})>/gi;

export function findSubresources(html: string): readonly Pick<Subresource, 'kind' | 'reference'>[] {
  const wanted = new Map<string, Pick<Subresource, 'kind' | 'reference'>>();
  for (const [, tag = '', attributes = ''] of html
    .replaceAll(commentsAndScripts, '')
    .matchAll(tags)) {
    const isImage = tag.toLowerCase() === 'img';
    if (!isImage && !/\bstylesheet\b/i.test(attribute(attributes, 'rel'))) continue;
    const reference = attribute(attributes, isImage ? 'src' : 'href');
    if (reference === '' || /^data:/i.test(reference)) continue;
    wanted.set(reference, { kind: isImage ? 'image' : 'style', reference });
  }
  return [...wanted.values()];
}

/** Returns an attribute's value, or an empty string if it is missing. */
function attribute(attributes: string, name: string): string {
  const found = new RegExp(
    `(?:^|\\s)${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s"'>]+))`,
    'i',
  ).exec(attributes);
  return (found?.[1] ?? found?.[2] ?? found?.[3] ?? '').replaceAll('&amp;', '&').trim();
}

/** Resolves a URL reference against a base (RFC 3986, section 5.2), and drops the fragment. */
export function resolveUrl(reference: string, base: string): string {
  const to = reference.trim().replace(/#.*$/s, '');
  if (/^[a-z][a-z0-9+.-]*:/i.test(to)) return to;
  const [, scheme = 'http:', authority = '', basePath = '', query = ''] =
    /^(?:([a-z][a-z0-9+.-]*:)?\/\/)?([^/?#]*)([^?#]*)(\?[^#]*)?/i.exec(base) ?? [];
  const path = basePath === '' ? '/' : basePath;
  if (to.startsWith('//')) return `${scheme}${to}`;
  const origin = `${scheme}//${authority}`;
  if (to === '') return `${origin}${path}${query}`;
  if (to.startsWith('?')) return `${origin}${path}${to}`;
  const [, steps = '', rest = ''] = /^([^?]*)(\?.*)?$/s.exec(to) ?? [];
  const whole = steps.startsWith('/') ? steps : `${path.replace(/[^/]*$/, '')}${steps}`;
  return `${origin}${withoutDots(whole)}${rest}`;
}

/** Removes dot segments: `/a/./b/../c` becomes `/a/c`. */
function withoutDots(path: string): string {
  const segments: string[] = [];
  const steps = path.split('/').slice(1);
  for (const [i, step] of steps.entries()) {
    const isLast = i === steps.length - 1;
    if (step === '..') segments.pop();
    else if (step !== '.') segments.push(step);
    if (isLast && (step === '..' || step === '.')) segments.push('');
  }
  return `/${segments.join('/')}`;
}

/** Chromium's net::URLRequest::kMaxRedirects. */
const redirectsMax = 20;
const partsMax = 40;

const acceptsPage = 'text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8';
const accepts: Readonly<Record<Subresource['kind'], string>> = {
  style: 'text/css,*/*;q=0.1',
  image: 'image/avif,image/webp,image/apng,image/svg+xml,image/*,*/*;q=0.8',
};

/** `chromium URL HOST…`, where HOST are the trusted hosts. It writes the result to the trace. */
export const pageLoad: Program = {
  name: 'chromium',
  *main(process) {
    const page = yield* fetchWithRedirects(process, process.args[1] ?? '');
    if ('problem' in page) {
      traceVisit(process, { type: 'visit', state: 'failed', ...page });
      return 1;
    }
    const { url, status, body } = page;
    traceVisit(process, { type: 'visit', state: 'answered', url });
    const parts = yield* fetchSubresources(process, page);
    const bytes = byteLength(body);
    traceVisit(process, { type: 'visit', state: 'loaded', url, status, bytes, page, parts });
    return 0;
  },
};

const traceVisit = ({ site }: Process, record: VisitRecord): void => site.trace({ ...record });

function* fetchWithRedirects(
  process: Process,
  typed: string,
): Coroutine<PageResponse | FetchFailure> {
  let url = typed;
  for (let hops = 0; hops <= redirectsMax; hops++) {
    const answer = yield* fetchUrl(process, url, acceptsPage, (from, note) =>
      traceVisit(process, { type: 'visit', state: 'asked', url, from, note }),
    );
    if ('problem' in answer) return answer;
    const { location } = answer.headers;
    if (answer.status < 300 || answer.status > 399 || location === undefined) return answer;
    url = resolveUrl(location, url);
  }
  return { url, problem: 'ERR_TOO_MANY_REDIRECTS' };
}

/** Fetches a page's stylesheets and images in sequence, and skips those that fail. */
function* fetchSubresources(
  process: Process,
  { url, body, headers }: PageResponse,
): Coroutine<readonly Subresource[]> {
  const parts: Subresource[] = [];
  if (!/html/.test(headers['content-type'] ?? 'html')) return parts;
  for (const { kind, reference } of findSubresources(body).slice(0, partsMax)) {
    const answer = yield* fetchUrl(process, resolveUrl(reference, url), accepts[kind]);
    if ('problem' in answer || answer.status !== 200) continue;
    parts.push({ kind, reference, type: answer.headers['content-type'] ?? '', body: answer.body });
  }
  return parts;
}
