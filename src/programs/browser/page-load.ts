/**
 * Loads a page as Chromium does: resolves the name, connects, sends the request, follows redirects,
 * then fetches stylesheets and images.
 *
 * Simplified (The internet and the browser): The laptop's browser opens a new connection for each
 * request, so a reload may reach another Pod. A real browser reuses its connection. There are no
 * scripts, no cache and no favicon requests. Forms cannot upload files, and a reload after a form
 * sends a GET. Cookies ignore `SameSite`.
 */
import type { Process, Program } from '../../host/index.ts';
import { byteLength } from '../../kernel/bytes.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { attributeIn, type FormRequest } from '../../lib/web/html-form.ts';
import { resolveUrl } from '../../lib/web/resolve-url.ts';
import type { CookieStore } from '../../shell/commands/net/cookie-store.ts';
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

const attribute = (attributes: string, name: string): string =>
  attributeIn(attributes, name)?.trim() ?? '';

/** Chromium's net::URLRequest::kMaxRedirects. */
const redirectsMax = 20;
const partsMax = 40;

const acceptsPage = 'text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8';
const accepts: Readonly<Record<Subresource['kind'], string>> = {
  style: 'text/css,*/*;q=0.1',
  image: 'image/avif,image/webp,image/apng,image/svg+xml,image/*,*/*;q=0.8',
};

/** `chromium URL HOST…`, where HOST are the trusted hosts. It writes the result to the trace. */
export const pageLoad = (request: FormRequest, cookies: CookieStore): Program => ({
  name: 'chromium',
  *main(process) {
    const page = yield* fetchWithRedirects(process, request, cookies);
    if ('problem' in page) {
      traceVisit(process, { type: 'visit', state: 'failed', ...page });
      return 1;
    }
    const { url, status, body } = page;
    traceVisit(process, { type: 'visit', state: 'answered', url });
    const parts = yield* fetchSubresources(process, page, cookies);
    const bytes = byteLength(body);
    traceVisit(process, { type: 'visit', state: 'loaded', url, status, bytes, page, parts });
    return 0;
  },
});

const traceVisit = ({ site }: Process, record: VisitRecord): void => site.trace({ ...record });

function* fetchWithRedirects(
  process: Process,
  first: FormRequest,
  cookies: CookieStore,
): Coroutine<PageResponse | FetchFailure> {
  let request = first;
  for (let hops = 0; hops <= redirectsMax; hops++) {
    const { url } = request;
    const sent = { ...request, accept: acceptsPage, cookies };
    const answer = yield* fetchUrl(process, sent, (from, note) =>
      traceVisit(process, { type: 'visit', state: 'asked', url, from, note }),
    );
    if ('problem' in answer) return answer;
    const { location } = answer.headers;
    if (answer.status < 300 || answer.status > 399 || location === undefined) return answer;
    // Only 307 and 308 repeat a POST.
    const repeats = answer.status === 307 || answer.status === 308;
    request = { ...(repeats && request), url: resolveUrl(location, url) };
  }
  return { url: request.url, problem: 'ERR_TOO_MANY_REDIRECTS' };
}

/** Fetches a page's stylesheets and images in sequence, and skips those that fail. */
function* fetchSubresources(
  process: Process,
  { url, body, headers }: PageResponse,
  cookies: CookieStore,
): Coroutine<readonly Subresource[]> {
  const parts: Subresource[] = [];
  if (!/html/.test(headers['content-type'] ?? 'html')) return parts;
  for (const { kind, reference } of findSubresources(body).slice(0, partsMax)) {
    const request = { url: resolveUrl(reference, url), accept: accepts[kind], cookies };
    const answer = yield* fetchUrl(process, request);
    if ('problem' in answer || answer.status !== 200) continue;
    parts.push({ kind, reference, type: answer.headers['content-type'] ?? '', body: answer.body });
  }
  return parts;
}
