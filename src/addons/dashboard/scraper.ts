/**
 * The Dashboard's metrics scraper: reads metrics.k8s.io every minute, and serves the figures on port
 * 8000. Upstream: kubernetes-sigs/dashboard-metrics-scraper.
 *
 * Simplified (Dashboard): The metrics scraper keeps only the latest figures, and only those of Pods.
 */
import type { Daemon, Process, Program } from '../../host/index.ts';
import { httpResponse } from '../../host/net/http.ts';
import { pathOf, serveHttp } from '../../images/http-server.ts';
import { exitingDaemon, isOk } from '../../k8s/client/index.ts';
import { parseGoDuration } from '../../lib/go/duration.ts';
import { errorOf } from './api-calls.ts';
import { scraperFlags } from './flags.ts';
import { type MetricPoints, type PodUsage, usageByPod } from './metrics.ts';
import { log, startClient } from './start-up.ts';

export const metricsScraper: Program = {
  name: 'metrics-sidecar',
  onSigterm: 'go',
  start,
};

const metricPath =
  /^\/api\/v1\/dashboard\/namespaces\/([^/]+)\/pod-list\/([^/]*)\/metrics\/(cpu|memory)\//;

function start(process: Process): Daemon {
  const started = startClient(process, scraperFlags, 'metrics-sidecar');
  if (started === undefined) return exitingDaemon(process, 2);
  const { client, flags } = started;
  const periodMs = Math.max(1_000, parseGoDuration(flags.get('metric-resolution') ?? '1m') ?? 0);
  let usage: ReadonlyMap<string, PodUsage> = new Map();
  serveHttp(process, 8000, (request) => {
    const [, namespace, names, metric] = metricPath.exec(pathOf(request)) ?? [];
    if (names === undefined) return httpResponse(200, `URL: ${pathOf(request)}`);
    const items = names.split(',').map((name): MetricPoints => {
      const value = usage.get(`${namespace}/${name}`)?.[metric as keyof PodUsage];
      return { uids: [name], metricPoints: value === undefined ? [] : [{ value }] };
    });
    return httpResponse(200, JSON.stringify({ items }), { 'Content-Type': 'application/json' });
  });
  process.after(periodMs, {});
  return {
    receive() {
      process.after(periodMs, {});
      client.request({ method: 'GET', path: '/apis/metrics.k8s.io/v1beta1/pods' }, (response) => {
        usage = usageByPod(response);
        if (isOk(response)) log(process, `Database updated: ${usage.size} pods`);
        else log(process, `Error scraping pod metrics: ${errorOf(response).trim()}`);
      });
    },
  };
}
