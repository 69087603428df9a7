/**
 * Authenticates and authorizes requests to the kubelet's API. Tokens and permissions are checked by
 * the API server, and its answers are cached. Upstream: cmd/kubelet/app/auth.go,
 * pkg/kubelet/server/auth.go.
 */
import type { Coroutine } from '../../kernel/index.ts';
import type { JsonObject } from '../../lib/json.ts';
import { expiryProblem, signerProblem, verifyOptionsFor } from '../../lib/x509/verify.ts';
import type { ApiClient } from '../client/api-client.ts';
import { isOk } from '../client/network-failure.ts';
import type { ApiRequest, ApiResponse, Credential } from '../client/wire.ts';
import type { NodeContext } from './context.ts';
import { waitFor } from './task.ts';

/** The status and body of a refusal. */
export type Denial = readonly [status: number, body: string];

interface User {
  readonly username: string;
  readonly groups?: readonly string[];
}

interface ReviewStatus {
  readonly authenticated?: boolean;
  readonly user?: User;
  readonly allowed?: boolean;
}

const anonymous: User = { username: 'system:anonymous', groups: ['system:unauthenticated'] };
const cacheMs = { token: 120_000, allowed: 300_000, denied: 30_000 };
const verbs: Readonly<Record<string, string>> = {
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
};

export class ServerAuth {
  private readonly kubelet: NodeContext;
  private readonly client: ApiClient | undefined;
  private readonly cache = new Map<string, { status: ReviewStatus; until: number }>();

  constructor(kubelet: NodeContext, client: ApiClient | undefined) {
    this.kubelet = kubelet;
    this.client = client;
  }

  /** Returns the response for a request that is not allowed. */
  *check({ credential, method, path }: ApiRequest): Coroutine<Denial | undefined> {
    const { authorizationMode, nodeName } = this.kubelet.config;
    const user = yield* this.authenticate(credential);
    if (user === undefined) return [401, 'Unauthorized'];
    const { username, groups = [] } = user;
    if (authorizationMode === 'AlwaysAllow' || groups.includes('system:masters')) return undefined;
    const verb = verbs[method] ?? 'get';
    const subresources = subresourcesOf(path);
    const about = `user=${username}, verb=${verb}, resource=nodes`;
    for (const subresource of subresources) {
      const resourceAttributes = {
        verb,
        version: 'v1',
        resource: 'nodes',
        subresource,
        name: nodeName,
      };
      const spec = { user: username, groups, resourceAttributes };
      const status = yield* this.review('authorization', 'SubjectAccessReview', spec);
      if (status === undefined)
        return [500, `Authorization error (${about}, subresource=${subresource})`];
      if (status.allowed) return undefined;
    }
    return [403, `Forbidden (${about}, subresource(s)=[${subresources.join(' ')}])\n`];
  }

  /** A kind of credential that is not enabled is ignored, so the request is anonymous. */
  private *authenticate(credential: Credential | undefined): Coroutine<User | undefined> {
    const { config, machine } = this.kubelet;
    if (credential?.type === 'certificate' && config.clientCaFile !== '') {
      const trust = verifyOptionsFor(machine.files.read(config.clientCaFile), '');
      const hasIssuer = (credential.issuerKey ?? credential.issuer) !== undefined;
      const problem =
        (hasIssuer && trust ? signerProblem(credential, trust, machine.site) : undefined) ??
        (credential.notAfter === undefined ? undefined : expiryProblem(credential, machine.site));
      const groups = [...credential.organizations, 'system:authenticated'];
      return problem === undefined ? { username: credential.commonName, groups } : undefined;
    }
    if (credential?.type === 'token' && config.acceptsTokens) {
      const status = yield* this.review('authentication', 'TokenReview', {
        token: credential.token,
      });
      return status?.authenticated ? status.user : undefined;
    }
    return config.isAnonymousAllowed ? anonymous : undefined;
  }

  /** Returns the status of a review, or undefined if the API server does not answer. */
  private *review(
    group: string,
    kind: string,
    spec: JsonObject,
  ): Coroutine<ReviewStatus | undefined> {
    const { client, cache } = this;
    const { site } = this.kubelet.machine;
    const key = JSON.stringify(spec);
    for (const [other, { until }] of cache) if (until <= site.now) cache.delete(other);
    if (cache.has(key) || client === undefined) return cache.get(key)?.status;
    const apiVersion = `${group}.k8s.io/v1`;
    const path = `/apis/${apiVersion}/${kind.toLowerCase()}s`;
    const response = yield* waitFor<ApiResponse>((done) =>
      client.request({ method: 'POST', path, body: { apiVersion, kind, spec } }, done),
    );
    if (!isOk(response)) return undefined;
    const { status = {} } = response.body as { status?: ReviewStatus };
    const result = kind === 'TokenReview' ? 'token' : status.allowed ? 'allowed' : 'denied';
    cache.set(key, { status, until: site.now + cacheMs[result] });
    return status;
  }
}

/** Returns the subresources of the Node of which one must be allowed for a path. */
function subresourcesOf(path: string): readonly string[] {
  const [, first = ''] = path.split('/');
  if (first === 'metrics' || first === 'stats') return [first];
  if (first === 'logs') return ['log'];
  if (first === 'runningpods') return ['pods', 'proxy'];
  return /^(pods|healthz|configz)$/.test(first) ? [first, 'proxy'] : ['proxy'];
}
