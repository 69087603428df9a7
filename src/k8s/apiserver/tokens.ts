/**
 * Bearer tokens: ServiceAccount tokens (pkg/serviceaccount/{jwt,claims}.go), bootstrap tokens and
 * the static token file. ServiceAccount tokens are created by the client library's `signToken`.
 * Those stored in Secrets have the legacy claims.
 */
import type { Json } from '../../lib/json.ts';
import { decodeBase64Url } from '../../lib/formats/base64.ts';
import { hasValidSignature } from '../client/service-account-token.ts';
import { readBootstrapToken } from './bootstrap-tokens.ts';
import type { Server, User } from './request-context.ts';
import { parseTime } from '../../kernel/calendar.ts';

/** Returns a token's user, or undefined if the token is invalid, expired or for another audience. */
export function authenticateToken(
  server: Server,
  token: string,
  audiences?: readonly string[],
): User | undefined {
  return (
    readStatic(server, token) ??
    readBootstrapToken(server, token) ??
    readServiceAccount(server, token, audiences?.length ? audiences : server.options.audiences)
  );
}

/** Looks up a token in the static file, whose lines are `token,user,uid,"group1,group2"`. */
function readStatic({ options, process }: Server, token: string): User | undefined {
  if (options.tokenFile === undefined) return undefined;
  for (const line of (process.files.read(options.tokenFile) ?? '').split('\n')) {
    const [own, name = '', uid = '', ...groups] = line.replaceAll('"', '').split(',');
    if (own === token && token !== '') return { name, uid, groups: groups.filter(Boolean) };
  }
  return undefined;
}

/** The claims of a legacy token in a Secret. It is valid as long as the Secret exists. */
interface LegacyClaims {
  readonly sub: string;
  readonly 'kubernetes.io/serviceaccount/namespace': string;
  readonly 'kubernetes.io/serviceaccount/service-account.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.uid': string;
  readonly 'kubernetes.io/serviceaccount/secret.name': string;
}

function claimsOf(claims: Claims | LegacyClaims): Claims {
  if ('kubernetes.io' in claims) return claims;
  const old = (name: keyof LegacyClaims) => claims[name];
  return {
    exp: Infinity,
    sub: claims.sub,
    'kubernetes.io': {
      namespace: old('kubernetes.io/serviceaccount/namespace'),
      serviceaccount: {
        name: old('kubernetes.io/serviceaccount/service-account.name'),
        uid: old('kubernetes.io/serviceaccount/service-account.uid'),
      },
      secretName: old('kubernetes.io/serviceaccount/secret.name'),
    },
  };
}

interface BoundObject {
  readonly name: string;
  readonly uid: string;
}

/** A token stays valid for so long after its object's deletionTimestamp. */
const deletionLeewayMs = 60_000;

interface Claims {
  /** Absent in a legacy token. */
  readonly aud?: readonly string[];
  readonly exp: number;
  readonly sub: string;
  readonly jti?: string;
  readonly 'kubernetes.io': {
    readonly namespace: string;
    readonly serviceaccount: BoundObject;
    readonly pod?: BoundObject;
    readonly node?: BoundObject;
    readonly secret?: BoundObject;
    readonly secretName?: string;
  };
}

// A cache. Clients send the same token with every request.
const verified = new WeakMap<object, Map<string, Verified>>();
interface Verified {
  readonly claims: Claims;
  readonly user: User;
}
const verifiedMax = 2_000;

function verify({ registry, options }: Server, token: string): Verified | undefined {
  let cache = verified.get(registry);
  if (cache === undefined || cache.size > verifiedMax) {
    cache = new Map();
    verified.set(registry, cache);
  }
  const cached = cache.get(token);
  if (cached !== undefined) return cached;
  if (!hasValidSignature(options.tokenKeys, token)) return undefined;
  const payload = decodeBase64Url(token.split('.')[1] ?? '') ?? 'null';
  const claims = claimsOf(JSON.parse(payload) as Json as unknown as Claims | LegacyClaims);
  const found = { claims, user: userOf(claims) };
  cache.set(token, found);
  return found;
}

function readServiceAccount(
  server: Server,
  token: string,
  audiences: readonly string[],
): User | undefined {
  const found = verify(server, token);
  if (found === undefined || found.claims.exp * 1000 < server.site.clock) return undefined;
  if (found.claims.aud?.some((one) => audiences.includes(one)) === false) return undefined;
  const { namespace, serviceaccount, pod, node, secret, secretName } =
    found.claims['kubernetes.io'];
  if (secretName !== undefined && !hasSecret(server, namespace, secretName)) return undefined;
  if (!objectExists(server, 'serviceaccounts', namespace, serviceaccount)) return undefined;
  // In a Pod's token, the node is only information.
  const bound = pod ?? secret ?? node;
  const plural = pod ? 'pods' : secret ? 'secrets' : 'nodes';
  return bound === undefined || objectExists(server, plural, namespace, bound)
    ? found.user
    : undefined;
}

function userOf(claims: Claims): User {
  const { namespace, serviceaccount, pod } = claims['kubernetes.io'];
  return {
    name: claims.sub,
    uid: serviceaccount.uid,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`],
    extra: {
      ...(claims.jti === undefined
        ? {}
        : { 'authentication.kubernetes.io/credential-id': [`JTI=${claims.jti}`] }),
      ...(pod === undefined
        ? {}
        : {
            'authentication.kubernetes.io/pod-name': [pod.name],
            'authentication.kubernetes.io/pod-uid': [pod.uid],
          }),
    },
  };
}

function hasSecret({ registry }: Server, namespace: string, name: string): boolean {
  const secrets = registry.named('secrets');
  return secrets?.cache.get(secrets.key(namespace, name)) !== undefined;
}

function objectExists(
  { registry, site }: Server,
  plural: string,
  namespace: string,
  { name, uid }: BoundObject,
): boolean {
  const resource = registry.named(plural);
  const metadata = resource?.cache.get(resource.key(namespace, name))?.object.metadata;
  if (metadata?.uid !== uid) return false;
  return site.clock <= (parseTime(metadata.deletionTimestamp ?? '') ?? Infinity) + deletionLeewayMs;
}
