/** Compares all routed hosts and paths with a list, on one request for each case that they tell apart. */
import { coversHost } from '../../../../addons/gateway/graph.ts';
import { withoutFinalSlash } from '../../../../addons/gateway/servers.ts';
import { ParseError } from '../../../../lib/parse-error.ts';
import { formatBackends, type Router, type WeightedBackend } from './routers.ts';

export interface ListedRoute {
  /** Empty for all hosts. */
  readonly host: string;
  /** A prefix has no final slash. */
  readonly path: string;
  readonly isExact: boolean;
  /** Undefined for any. */
  readonly backends: string | undefined;
}

/** Parses `HOST/PATH*=SERVICE:PORT`, the notation of `kubectl create ingress --rule`. */
export function parseRoute(text: string): ListedRoute {
  const [, host = '', path, star, written] =
    /^((?:\*\.)?[a-z\d.-]+)?(\/[^\s*=]*)(\*)?(?:=(.+))?$/.exec(text) ?? [];
  if (path === undefined)
    throw new ParseError('write "HOST/PATH=SERVICE:PORT", with * after a prefix');
  const backends = written === undefined ? undefined : parseBackends(written);
  return { host, path: star ? withoutFinalSlash(path) : path, isExact: !star, backends };
}

function parseBackends(text: string): string {
  const backends = text.split(' + ').map((one): WeightedBackend => {
    const [, name, share = '100'] = /^((?:[a-z\d-]+\/)?[a-z\d-]+:\d+)(?: (\d+)%)?$/.exec(one) ?? [];
    if (name === undefined)
      throw new ParseError('write a backend as "web:80", and several as "a:80 90% + b:80 10%"');
    return [name, Number(share)];
  });
  if (backends.reduce((sum, [, share]) => sum + share, 0) !== 100)
    throw new ParseError('the shares must add up to 100%');
  return formatBackends(backends);
}

/** Returns the requests that are routed, but that the list lacks or sends to another backend. */
export const extraRoutes = (router: Router, list: readonly ListedRoute[]): string[] =>
  describe(outcomesOf(router, list).filter(({ isExtra }) => isExtra));

/** Returns the requests of the list that do not reach their backend, with where they go instead. */
export const missingRoutes = (router: Router, list: readonly ListedRoute[]): string[] =>
  describe(outcomesOf(router, list).filter(({ isMissing }) => isMissing));

interface Outcome {
  readonly host: string;
  readonly path: string;
  readonly found: readonly string[];
  readonly listed: ListedRoute | undefined;
  readonly isExtra: boolean;
  readonly isMissing: boolean;
}

/** In these requests, `*` stands for a name or a path segment that no rule has. */
function outcomesOf(router: Router, list: readonly ListedRoute[]): Outcome[] {
  const hosts = new Set(
    [...list.map(({ host }) => host), ...router.hosts, ''].map((host) => host || '*'),
  );
  const stems = ['', ...list.map(({ path }) => path), ...router.paths.flatMap(literalsOf)].map(
    withoutFinalSlash,
  );
  const paths = new Set(
    stems.flatMap((stem) => (stem ? [stem, `${stem}/*`, `${stem}/`, `${stem}-*`] : ['/*', '/'])),
  );
  const ordered = list.toSorted(
    (a, b) =>
      rankOf(b.host) - rankOf(a.host) ||
      Number(b.isExact) - Number(a.isExact) ||
      b.path.length - a.path.length,
  );
  return [...hosts].flatMap((host) =>
    [...paths].map((path) => {
      const listed = ordered.find(
        (one) =>
          coversHost(one.host, host) &&
          (one.isExact ? one.path === path : `${path}/`.startsWith(`${one.path}/`)),
      );
      const found = router.route(host, path);
      const wrong = found.filter((one) => !listed || one !== (listed.backends ?? one));
      const isServed = wrong.length < found.length;
      // One listener may redirect to another, as from HTTP to HTTPS.
      const isExtra = wrong.some((one) => !(isServed && /^30\d$/.test(one)));
      return { host, path, found, listed, isExtra, isMissing: listed !== undefined && !isServed };
    }),
  );
}

const rankOf = (host: string): number => host.replace('*', '').length;

/** Returns a path, or some of the paths that it may match if it is a regular expression. */
function literalsOf(path: string): string[] {
  const [start = '', ...rest] = path.replace(/^\^/, '').split(/\.?[$()*+?[\\\]{|}]+/);
  return [start, ...rest.map((word) => start + word)].filter((one) => one.startsWith('/'));
}

/** Returns one example for each host, entry of the list, and backend. */
function describe(outcomes: readonly Outcome[]): string[] {
  const examples = new Map<string, string>();
  for (const { host, path, found, listed } of outcomes) {
    const backends = [...new Set(found)].join(' | ') || '404';
    const key = `${host} ${listed?.path} ${backends}`;
    if (!examples.has(key)) examples.set(key, `${host}${path} → ${backends}`);
  }
  return [...examples.values()];
}
