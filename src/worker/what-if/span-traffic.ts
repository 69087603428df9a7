/** Counts the requests in a branch's compared span. The observer's old buckets are too coarse for that. */
import { bucketMs, bucketOf, sumBuckets } from '../../lib/traffic/traffic-buckets.ts';
import type { TrafficBucket, VisitorRequest } from '../../lib/traffic/visitors.ts';
import type { BranchSpan } from './align-branches.ts';
import type { ComparedBranch } from './comparison.ts';

const maxBuckets = 1_000;

export class SpanTraffic {
  private span: BranchSpan;
  private readonly bucketLength: number;
  private readonly buckets = new Map<number, TrafficBucket>();
  private failedEarlier = 0;

  constructor(span: BranchSpan) {
    this.span = span;
    this.bucketLength = bucketMs * Math.ceil((span.until - span.from) / bucketMs / maxBuckets);
  }

  add(request: VisitorRequest, rate: number): void {
    const { fork, from, until, branch } = this.span;
    const { endedAt, isServed } = request;
    if (!isServed && endedAt >= fork && endedAt < from) this.failedEarlier += 1;
    if (endedAt < from || endedAt >= until) return;
    const { failure, ...counts } = bucketOf(request, rate, from);
    // The page cannot go to a failure beyond the branch's end.
    const added = failure && endedAt <= branch.until ? { ...counts, failure } : counts;
    const index = Math.floor((endedAt - from) / this.bucketLength);
    const known = this.buckets.get(index);
    this.buckets.set(index, known ? sumBuckets([known, added]) : added);
  }

  /** Makes the span longer, and returns its new end. */
  extend(ms: number): number {
    this.span = { ...this.span, until: this.span.until + ms };
    return this.span.until;
  }

  get summary(): Omit<ComparedBranch, 'isFinal'> {
    const { branch, from, until } = this.span;
    const buckets = [...this.buckets.values()];
    return {
      id: branch.id,
      from,
      until,
      buckets,
      total: sumBuckets(buckets),
      failedEarlier: this.failedEarlier,
      extendedMs: Math.max(0, until - branch.until),
    };
  }
}
