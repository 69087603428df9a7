/** Short labels for latencies, versions, targets and failed requests. */
import type { VisitorRequest, VisitorTarget } from '../../../lib/traffic/visitors.ts';
import { trafficMessages } from './messages.ts';

export function formatLatency(ms: number): string {
  if (ms >= 1_000) return `${Number((ms / 1_000).toFixed(1))} s`;
  return `${Number(ms.toFixed(ms < 10 ? 1 : 0))} ms`;
}

/** Returns an image's name without its registry, its owner and most of its digest. */
export const versionLabel = (image: string): string =>
  image.slice(image.lastIndexOf('/') + 1).replace(/@sha256:(\w{7})\w+/, '@$1');

export function targetLabel({ kind, namespace, name, cluster }: VisitorTarget): string {
  const path = [cluster, namespace === 'default' ? '' : namespace, name];
  return `${kind} ${path.filter(Boolean).join('/')}`;
}

export const outcomeLabel = ({ status, problem }: VisitorRequest): string =>
  problem === undefined ? `HTTP ${status}` : trafficMessages.current.problems[problem];
