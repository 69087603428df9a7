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
import { findSubresources } from './subresources.ts';
import type { Subresource, PageResponse, VisitRecord } from './record.ts';
import { resolveUrl } from './resolve-url.ts';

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
