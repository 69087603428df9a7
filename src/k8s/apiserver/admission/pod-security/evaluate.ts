/**
 * Evaluates a Pod against a level of the Pod Security Standards.
 */
import { minorNumberOf } from '../../../../lib/kubernetes/releases.ts';
import type { PodLike, PodSecurityViolation } from './check.ts';
import { summarize } from './offenders.ts';
import type { LevelVersion } from './policy.ts';
import { controls } from './standards.ts';

/** Returns the violations in order. The list is empty if the Pod is allowed. */
export function evaluatePod(
  { annotations, spec }: PodLike,
  { level, minor: asked }: LevelVersion,
  release: string,
): readonly PodSecurityViolation[] {
  if (level === 'privileged') return [];
  const minor = Math.min(asked, minorNumberOf(release));
  const { initContainers = [], containers = [], ephemeralContainers = [] } = spec;
  const pod = {
    annotations,
    spec,
    minor,
    containers: [...initContainers, ...containers, ...ephemeralContainers],
  };
  const details = new Map<string, string>();
  for (const control of controls) {
    const [from = Infinity, until = Infinity] = control[level] ?? [];
    if (minor < from || minor >= until || control.unless?.(pod)) continue;
    const offenders = control.search(pod);
    if (offenders.length === 0) continue;
    const summary = summarize(offenders);
    const reason = typeof control.reason === 'string' ? control.reason : control.reason(summary);
    const detail = control.detail(summary, pod);
    if (!details.has(reason)) details.set(reason, detail);
    else if (!control.isFallback) details.set(reason, `${details.get(reason)}; ${detail}`);
  }
  return Array.from(details, ([reason, detail]) => ({ reason, detail }));
}

/** `host namespaces, privileged`. */
export const reasonsText = (findings: readonly PodSecurityViolation[]): string =>
  findings.map(({ reason }) => reason).join(', ');

/** `privileged (container "a" must not set securityContext.privileged=true)`. */
export const detailsText = (findings: readonly PodSecurityViolation[]): string =>
  findings
    .map(({ reason, detail }) => (detail === '' ? reason : `${reason} (${detail})`))
    .join(', ');
