/**
 * Limits concurrent requests. Follows apiserver pkg/server/filters/maxinflight.go with
 * kube-apiserver's defaults. Streams do not count.
 */
import type { ApiRequest, ApiResponse, Credential } from '../../k8s/client/wire.ts';

export interface InFlightLimits {
  /** `--max-requests-inflight`: read-only requests. */
  readonly reading: number;
  /** `--max-mutating-requests-inflight`. */
  readonly writing: number;
  /** The maximum total size of the bodies being received. */
  readonly bodyBytes: number;
}

export const defaultInFlightLimits: InFlightLimits = {
  reading: 400,
  writing: 200,
  bodyBytes: 128 * 1024 * 1024,
};

export class InFlightLimiter {
  bodyBytes = 0;
  private readonly limits: InFlightLimits;
  private readonly counts = { reading: 0, writing: 0 };

  constructor(limits: InFlightLimits) {
    this.limits = limits;
  }

  /**
   * Admits a request, and returns a function to call when it ends. Undefined if there are too many.
   */
  acquire(request: ApiRequest): (() => void) | undefined {
    if (isLongRunning(request)) return () => undefined;
    const isRead = request.method === 'GET' || request.method === 'HEAD';
    const what = isRead ? 'reading' : 'writing';
    const isFull =
      this.counts[what] >= this.limits[what] || this.bodyBytes >= this.limits.bodyBytes;
    if (isFull && !isMaster(request.credential)) return undefined;
    this.counts[what] += 1;
    let isIn = true;
    return () => {
      if (isIn) this.counts[what] -= 1;
      isIn = false;
    };
  }
}

/** Members of system:masters are never limited. */
const isMaster = (credential: Credential | undefined): boolean =>
  credential?.type === 'certificate' && credential.organizations.includes('system:masters');

const longRunningPath = /\/(attach|exec|proxy|log|portforward)(\/|$)/;

function isLongRunning({ path, query }: ApiRequest): boolean {
  const watch = query?.['watch'];
  if (watch !== undefined && /^(1|t|true)$/i.test(String(watch))) return true;
  return longRunningPath.test(path);
}

export const tooManyRequests: ApiResponse = {
  status: 429,
  headers: {
    'content-type': 'text/plain; charset=utf-8',
    'retry-after': '1',
    'x-content-type-options': 'nosniff',
  },
  body: 'Too many requests, please try again later.\n',
};
