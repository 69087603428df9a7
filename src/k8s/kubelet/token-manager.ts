/**
 * Requests and caches the service account tokens of Pods, and renews them when most of their
 * lifetime has passed. Upstream: pkg/kubelet/token/token_manager.go.
 *
 * Simplified (Authentication and authorization): The kubelet renews a Pod's ServiceAccount token at
 * a fixed point of its lifetime, without jitter.
 */
import type { Pod, TokenRequest } from '../../api/types.gen.ts';
import type { Site, Coroutine } from '../../kernel/index.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { ApiClient } from '../client/api-client.ts';
import { isOk } from '../client/network-failure.ts';
import type { ApiResponse } from '../client/wire.ts';
import { responseErrorMessage } from './object-reader.ts';
import { waitFor } from './task.ts';

/** A token older than this is renewed, whatever its lifetime. In simulated ms. */
const maxTtlMs = 24 * 3_600_000;
/** A token is renewed when this fraction of its lifetime remains. */
const remainingFraction = 0.2;

export interface TokenSource {
  readonly audience?: string;
  readonly expirationSeconds?: number;
}

interface CachedToken {
  readonly token: string;
  /** Ms since 1970. */
  readonly expiresAt: number;
  readonly renewAt: number;
}

export class TokenManager {
  private readonly site: Site;
  private readonly client: ApiClient | undefined;
  /** By Pod UID, then by audience and lifetime. */
  private readonly cache = new Map<string, Map<string, CachedToken>>();

  constructor(site: Site, client: ApiClient | undefined) {
    this.site = site;
    this.client = client;
  }

  forget(uid: string): void {
    this.cache.delete(uid);
  }

  /** Returns a token for the Pod, or an error. */
  *getToken(pod: Pod, source: TokenSource): Coroutine<string | { readonly problem: string }> {
    const { uid } = pod.metadata;
    const { audience = '', expirationSeconds = 3600 } = source;
    const own = this.cache.get(uid) ?? new Map<string, CachedToken>();
    this.cache.set(uid, own);
    const key = `${audience} ${expirationSeconds}`;
    const known = own.get(key);
    if (known !== undefined && this.site.clock < known.renewAt) return known.token;
    const answer = yield* this.request(pod, audience, expirationSeconds);
    if (typeof answer === 'object' && 'problem' in answer) {
      const isStillGood = known !== undefined && this.site.clock < known.expiresAt;
      return isStillGood ? known.token : answer;
    }
    own.set(key, this.toCacheEntry(answer, expirationSeconds * 1_000));
    return answer.status?.token ?? '';
  }

  private toCacheEntry({ status }: TokenRequest, lifeMs: number): CachedToken {
    const expiresAt = parseTime(status?.expirationTimestamp ?? '') ?? this.site.clock;
    const renewAt = Math.min(expiresAt - lifeMs + maxTtlMs, expiresAt - lifeMs * remainingFraction);
    return { token: status?.token ?? '', expiresAt, renewAt };
  }

  private *request(
    pod: Pod,
    audience: string,
    expirationSeconds: number,
  ): Coroutine<TokenRequest | { readonly problem: string }> {
    const { client } = this;
    if (client === undefined) return { problem: 'failed to fetch token: no API client' };
    const { namespace = 'default', name, uid } = pod.metadata;
    const account = pod.spec?.serviceAccountName ?? 'default';
    const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${account}/token`;
    const body = {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      spec: {
        audiences: audience === '' ? [] : [audience],
        boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name, uid },
        expirationSeconds,
      },
    };
    const response = yield* waitFor<ApiResponse>((done) =>
      client.request({ method: 'POST', path, body }, done),
    );
    if (!isOk(response))
      return { problem: `failed to fetch token: ${responseErrorMessage(response)}` };
    return response.body as unknown as TokenRequest;
  }
}
