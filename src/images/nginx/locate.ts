/** Selects the server and the location for a request: src/http/ngx_http_core_module.c. */
import {
  blocksOf,
  type ListenPort,
  type ConfigScope,
  type VirtualServer,
} from './configuration.ts';
import { cachedByDirectives, type Directive } from './syntax.ts';
import { compilePattern } from './values.ts';

/**
 * Selects by the Host header: an exact name, then a wildcard, then a regex, then the default
 * server.
 */
export function serverFor(port: ListenPort, host: string): VirtualServer {
  const name = host.replace(/:\d+$/, '').toLowerCase();
  const by = (matches: (pattern: string) => boolean) =>
    port.servers.find(({ names }) => names.some(matches));
  return (
    by(
      (pattern) => pattern === name || (pattern.startsWith('.') && `.${name}`.endsWith(pattern)),
    ) ??
    by((pattern) => pattern.startsWith('*.') && name.endsWith(pattern.slice(1))) ??
    by((pattern) => pattern.endsWith('.*') && name.startsWith(pattern.slice(0, -1))) ??
    by((pattern) => pattern.startsWith('~') && compilePattern(pattern.slice(1)).test(name)) ??
    (port.servers[0] as VirtualServer)
  );
}

export interface MatchedLocation {
  readonly directive: Directive;
  readonly scope: ConfigScope;
  /** The capture groups of a regex location. */
  readonly captures: RegExpExecArray | undefined;
}

interface Candidate {
  readonly directive: Directive;
  readonly sign: string;
  readonly path: string;
}

const candidatesIn = cachedByDirectives((directives): readonly Candidate[] =>
  blocksOf(directives, 'location').map((directive) => {
    const [first = '', second] = directive.args;
    return { directive, sign: second === undefined ? '' : first, path: second ?? first };
  }),
);

/**
 * Returns the innermost location that matches a URI, or undefined to use the server's directives.
 */
export function locationFor(scope: ConfigScope, uri: string): MatchedLocation | undefined {
  const all = candidatesIn(scope.directives);
  if (all.length === 0) return undefined;
  const exact = all.find(({ sign, path }) => sign === '=' && path === uri);
  if (exact !== undefined) return toMatch(exact, scope);
  const prefix = all
    .filter(
      ({ sign, path }) =>
        (sign === '' || sign === '^~') && path.startsWith('/') && uri.startsWith(path),
    )
    .toSorted((a, b) => b.path.length - a.path.length)[0];
  const best = prefix === undefined ? undefined : toMatch(prefix, scope);
  const inner = best === undefined ? undefined : locationFor(best.scope, uri);
  if (inner !== undefined || prefix?.sign === '^~') return inner ?? best;
  for (const one of all) {
    if (!one.sign.startsWith('~')) continue;
    const found = compilePattern(one.path, one.sign === '~*').exec(uri);
    if (found !== null) return toMatch(one, scope, found);
  }
  return best;
}

/** Finds a named location (`@name`), the target of internal redirects. */
export function namedLocation(scope: ConfigScope, name: string): MatchedLocation | undefined {
  const found = candidatesIn(scope.directives).find(({ path }) => path === name);
  return found === undefined ? undefined : toMatch(found, scope);
}

const toMatch = (
  { directive }: Candidate,
  outer: ConfigScope,
  captures?: RegExpExecArray,
): MatchedLocation => ({
  directive,
  scope: { directives: directive.block ?? [], outer },
  captures,
});
