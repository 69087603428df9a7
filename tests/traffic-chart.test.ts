/** Follows seeded requests from the observer, through updates, to the shapes of the page's chart. */
import { describe, expect, it } from 'vitest';
import { messages } from '../src/app/locales/en/traffic.ts';
import {
  FurthestTraffic,
  noTraffic,
  type Traffic,
  updatedTraffic,
} from '../src/app/session/traffic.ts';
import { fromSource, withFuture } from '../src/app/workspace/traffic/branch-traffic.ts';
import { columnsOf, failureMarks, rateIn } from '../src/app/workspace/traffic/chart-layout.ts';
import { chartScale, quietPeriods, roundTimes } from '../src/app/workspace/traffic/time-axis.ts';
import { parseRate, rateProblem } from '../src/app/workspace/traffic/rates.ts';
import { SeededRandom } from '../src/kernel/random.ts';
import { visitorStreamId } from '../src/lib/traffic/visitor-input.ts';
import { heySource, sumBuckets } from '../src/lib/traffic/traffic-buckets.ts';
import {
  maxListedFailures,
  type VisitorRequest,
  type VisitorStream,
} from '../src/lib/traffic/visitors.ts';
import { TrafficObserver } from '../src/views/traffic/traffic-observer.ts';

const hourMs = 3_600_000;
const sender = { url: 'http://web', machine: 'control-plane', rate: 1 };
const streams = new Map<string, VisitorStream>([
  ['web', { ...sender, id: 'web', to: { kind: 'Service', namespace: 'default', name: 'web' } }],
  ['run-1', { ...sender, id: 'run-1' }],
]);

/** Returns about two requests a second, with a pause now and then. */
function randomRequests(seed: number, until: number): VisitorRequest[] {
  const random = new SeededRandom(seed, 'requests');
  const requests: VisitorRequest[] = [];
  for (let at = 1_000; at < until; at += random.below(random.below(500) === 0 ? 40_000 : 1_000))
    requests.push({
      stream: random.below(4) === 0 ? 'run-1' : 'web',
      number: requests.length + 1,
      path: '/',
      sentAt: at - random.below(900),
      endedAt: at,
      isServed: random.below(20) > 0,
      version: random.below(2) === 0 ? 'nginx:1.27' : 'constructor',
      calls: [],
    });
  return requests;
}

/** Returns what a page gets after a replay of these requests. */
function replayed(requests: readonly VisitorRequest[]): Traffic {
  const observer = new TrafficObserver(streams);
  for (const request of requests) observer.add(request);
  return updatedTraffic(noTraffic, { reset: true, ...observer.update(true) });
}

function totalsOf(requests: readonly VisitorRequest[]): object {
  const served = requests.filter(({ isServed }) => isServed);
  return {
    served: served.length,
    failed: requests.length - served.length,
    totalMs: requests.reduce((sum, { sentAt, endedAt }) => sum + endedAt - sentAt, 0),
    versions: { constructor: served.filter(({ version }) => version === 'constructor').length },
    failure: requests.find(({ isServed }) => !isServed),
  };
}

describe("the observer's traffic", () => {
  it('keeps exact totals of eight hours in few buckets', () => {
    const requests = randomRequests(1, 8 * hourMs);
    const traffic = replayed(requests);
    expect(traffic.buckets.length).toBeLessThan(1_400);
    expect(traffic.failures).toHaveLength(maxListedFailures);
    expect(sumBuckets(traffic.buckets)).toMatchObject(totalsOf(requests));
    expect(sumBuckets(fromSource(traffic, heySource).buckets)).toMatchObject(
      totalsOf(requests.filter(({ stream }) => stream === 'run-1')),
    );
  });

  it.each([7, 90, 2_000])(
    'gives the same page as a replay, with an update every %i requests',
    (interval) => {
      const requests = randomRequests(interval, hourMs);
      const observer = new TrafficObserver(streams);
      let [page, sentCount] = [noTraffic, 0];
      for (const request of requests) {
        observer.add(request);
        if (request.number % interval !== 0 && request !== requests.at(-1)) continue;
        const update = observer.update(false);
        sentCount += update.traffic?.buckets.length ?? 0;
        page = updatedTraffic(page, { reset: false, ...update });
      }
      expect(page).toEqual(replayed(requests));
      expect(sentCount).toBeLessThan(2 * 3_600);
      expect(observer.update(false)).toEqual({});
    },
  );

  it('adds nothing to the updates of a world without visitors', () => {
    expect(new TrafficObserver(new Map()).update(true)).toEqual({});
  });
});

describe('the chart', () => {
  const requests = randomRequests(2, hourMs);
  const whole = replayed(requests);

  it.each([0, 123_456, 1_800_000, 3_599_500])(
    'counts each request once after a seek to %i',
    (now) => {
      const past = replayed(requests.filter(({ endedAt }) => endedAt <= now));
      const { buckets, failures } = withFuture(past, whole, now);
      expect(sumBuckets(buckets)).toMatchObject(totalsOf(requests));
      expect(new Set(failures).size).toBe(failures.length);
    },
  );

  it("keeps a branch's future after a seek, and gives none to a fork", () => {
    const furthest = new FurthestTraffic();
    const branches = ['b1', 'b2'].map((id) => ({ id, forkedAt: 0, until: 0, done: [] }));
    const playback = { branch: 'b1', branches, until: hourMs, isSeeking: false };
    furthest.take(whole, hourMs, playback);
    expect(furthest.take(noTraffic, 0, playback)).toBe(whole);
    expect(furthest.take(noTraffic, 0, { ...playback, branch: 'b2', until: 0 })).toBe(noTraffic);
    expect(furthest.take(noTraffic, 0, playback)).toBe(whole);
  });

  it.each([0.3, 2.5, 4])('draws %d requests a second level, also when they time out', (rate) => {
    const observer = new TrafficObserver(new Map([['web', { ...streams.get('web')!, rate }]]));
    for (let number = 0; number < 40; number += 1) {
      const sentAt = ((number + ((number * 0.618) % 1)) * 1_000) / rate;
      const isServed = number < 20;
      observer.add({
        ...requests[0]!,
        stream: 'web',
        sentAt,
        endedAt: sentAt + (isServed ? 2 : 3_000),
        isServed,
      });
    }
    const span = sumBuckets(observer.buckets);
    const columns = columnsOf(observer.buckets, span, chartScale(span, 900));
    for (const [index, { left, bucket }] of columns.entries()) {
      expect(rateIn(bucket, bucket.served + bucket.failed)).toBe(rate);
      expect(left).toBe(columns[index - 1]?.right ?? 0);
    }
    expect(span.slowestMs).toBeCloseTo(3_000);
  });

  it("counts a step's own requests alike in the headline and the marks, after buckets merge", () => {
    const since = requests.find(
      (each) => !each.isServed && each.stream === 'web' && each.number > 500,
    )!.endedAt;
    const observer = new TrafficObserver(streams);
    observer.startPeriod({
      scope: 'step',
      since,
      targets: [visitorStreamId(streams.get('web')!.to!)],
    });
    for (const request of requests) observer.add(request);
    const { length } = requests.filter(
      (each) => !each.isServed && each.stream === 'web' && each.sentAt >= since,
    );
    expect(observer.count.failed).toBe(length);
    expect(
      failureMarks(observer.buckets, chartScale({ from: 0, until: hourMs }, 360), 50),
    ).toMatchObject([{ since: 0 }, { since, count: length }]);
  });

  it('keeps a rollout wide after an idle hour, and labels no time in the break', () => {
    const all = { from: 0, until: hourMs + 20_000 };
    const span = { ...all, breaks: quietPeriods(all, [hourMs], []) };
    expect(chartScale(span, 600).toX(hourMs)).toBeCloseTo(480);
    expect(roundTimes(span, 600, 150)).toEqual([0, 30_000, hourMs]);
  });

  it("marks one failure among thousands of requests at its time, at a phone's width", () => {
    const { buckets, failures } = replayed(
      requests.map((each) => ({ ...each, isServed: each.number !== 600 })),
    );
    const span = { from: 0, until: hourMs };
    const scale = chartScale(span, 360);
    const x = Math.round(scale.toX(failures[0]!.endedAt));
    expect(failureMarks(buckets, scale, 50)).toEqual([
      { left: x, right: x, count: 1, since: 0, first: failures[0] },
    ]);
  });
});

describe('a typed rate', () => {
  it.each(['1', ' 60 ', '0.5', '２０'])('may be %j', (text) => {
    expect(rateProblem(parseRate(text), 40, messages)).toBeUndefined();
  });

  it.each(['', 'many', '-1', '0.01', '1e1', '0x10', '5/s', '61', '101'])(
    'is refused with the limit if it is %j',
    (text) => {
      expect(rateProblem(parseRate(text), 40, messages)).toContain('100 requests a second');
    },
  );
});
