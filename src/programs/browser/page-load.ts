/**
 * Loads one page as Chromium does: looks the name up, connects, asks, follows redirects, then fetches
 * the page's stylesheets and images.
 * Simplified: each request has a connection of its own, where Chromium keeps one for some time and so
 * finds the same Pod again; nothing is cached, no icon is asked for, and no script runs.
 */
import type { Process, Program } from '../../host/index.ts';
import { byteLength } from '../../kernel/bytes.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { type Failure, fetched } from './fetched.ts';
import { partsOf } from './parts-of.ts';
import type { Part, Received, VisitRecord } from './record.ts';
import { resolveUrl } from './resolve-url.ts';

/** As Chromium has it: net::URLRequest::kMaxRedirects. */
const redirectsMax = 20;
const partsMax = 40;

const acceptsPage = 'text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8';
const accepts: Readonly<Record<Part['kind'], string>> = {
  style: 'text/css,*/*;q=0.1',
  image: 'image/avif,image/webp,image/apng,image/svg+xml,image/*,*/*;q=0.8',
};

/** `chromium URL HOST…`, with hosts whose certificates are trusted: what comes of it is in the trace. */
export const pageLoad: Program = {
  name: 'chromium',
  *main(process) {
    const page = yield* loaded(process, process.args[1] ?? '');
    if ('problem' in page) {
      tell(process, { type: 'visit', state: 'failed', ...page });
      return 1;
    }
    const { url, status, body } = page;
    tell(process, { type: 'visit', state: 'answered', url });
    const parts = yield* partsFetched(process, page);
    const bytes = byteLength(body);
    tell(process, { type: 'visit', state: 'loaded', url, status, bytes, page, parts });
    return 0;
  },
};

const tell = ({ site }: Process, record: VisitRecord): void => site.trace({ ...record });

function* loaded(process: Process, typed: string): Coroutine<Received | Failure> {
  let url = typed;
  for (let hops = 0; hops <= redirectsMax; hops++) {
    const answer = yield* fetched(process, url, acceptsPage, (from, note) =>
      tell(process, { type: 'visit', state: 'asked', url, from, note }),
    );
    if ('problem' in answer) return answer;
    const { location } = answer.headers;
    if (answer.status < 300 || answer.status > 399 || location === undefined) return answer;
    url = resolveUrl(location, url);
  }
  return { url, problem: 'ERR_TOO_MANY_REDIRECTS' };
}

/** One after the other; what does not come is missing. */
function* partsFetched(
  process: Process,
  { url, body, headers }: Received,
): Coroutine<readonly Part[]> {
  const parts: Part[] = [];
  if (!/html/.test(headers['content-type'] ?? 'html')) return parts;
  for (const { kind, reference } of partsOf(body).slice(0, partsMax)) {
    const answer = yield* fetched(process, resolveUrl(reference, url), accepts[kind]);
    if ('problem' in answer || answer.status !== 200) continue;
    parts.push({ kind, reference, type: answer.headers['content-type'] ?? '', body: answer.body });
  }
  return parts;
}
