/**
 * Tokens of the Pods' service accounts: asked for once, and again when most of their time is over.
 * Upstream: pkg/kubelet/token/token_manager.go. Simplified: no jitter.
 */
import type { Pod, TokenRequest } from '../../api/types.gen.ts';
import type { Site, Coroutine } from '../../kernel/index.ts';
import { parseTime } from '../../kernel/calendar.ts';
import type { ApiClient } from '../client/api-client.ts';
import { isOk } from '../client/network-failure.ts';
import type { ApiResponse } from '../client/wire.ts';
import { responseErrorMessage } from './object-reader.ts';
import { wait } from './task.ts';

/** Simulated ms: an older token is renewed, however long it may live. */
const oldestMs = 24 * 3_600_000;
/** Renewed when so much of its life is left. */
const restOfLife = 0.2;

export interface TokenSource {
  readonly audience?: string;
  readonly expirationSeconds?: number;
}

interface Kept {
  readonly token: string;
  /** Ms since 1970. */
  readonly expiresAt: number;
  readonly renewAt: number;
}

export class Tokens {
  private readonly site: Site;
  private readonly client: ApiClient | undefined;
  /** By the Pod's uid and what was asked for. */
  private readonly kept = new Map<string, Map<string, Kept>>();

  constructor(site: Site, client: ApiClient | undefined) {
    this.site = site;
    this.client = client;
  }

  forget(uid: string): void {
    this.kept.delete(uid);
  }

  /** The token, or why there is none. */
  *of(pod: Pod, source: TokenSource): Coroutine<string | { readonly problem: string }> {
    const { uid } = pod.metadata;
    const { audience = '', expirationSeconds = 3600 } = source;
    const own = this.kept.get(uid) ?? new Map<string, Kept>();
    this.kept.set(uid, own);
    const key = `${audience} ${expirationSeconds}`;
    const known = own.get(key);
    if (known !== undefined && this.site.clock < known.renewAt) return known.token;
    const answer = yield* this.request(pod, audience, expirationSeconds);
    if (typeof answer === 'object' && 'problem' in answer) {
      const isStillGood = known !== undefined && this.site.clock < known.expiresAt;
      return isStillGood ? known.token : answer;
    }
    own.set(key, this.keep(answer, expirationSeconds * 1_000));
    return answer.status?.token ?? '';
  }

  private keep({ status }: TokenRequest, lifeMs: number): Kept {
    const expiresAt = parseTime(status?.expirationTimestamp ?? '') ?? this.site.clock;
    const renewAt = Math.min(expiresAt - lifeMs + oldestMs, expiresAt - lifeMs * restOfLife);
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
    const response = yield* wait<ApiResponse>((done) =>
      client.request({ method: 'POST', path, body }, done),
    );
    if (!isOk(response))
      return { problem: `failed to fetch token: ${responseErrorMessage(response)}` };
    return response.body as unknown as TokenRequest;
  }
}
