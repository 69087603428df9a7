/**
 * Evaluates a Pod against a level of the Pod Security Standards. Follows pod-security-admission
 * policy/registry.go and checks.go (AggregateCheckResults).
 */
import { baselineChecks } from './baseline.ts';
import type { PodSecurityCheck, PodSecurityViolation, PodLike } from './check.ts';
import type { LevelVersion } from './policy.ts';
import { restrictedChecks } from './restricted.ts';
import { minorNumberOf } from '../../../../lib/kubernetes/releases.ts';

/** Returns the violations in order. The list is empty if the Pod is allowed. */
export function evaluatePod(
  pod: PodLike,
  { level, minor: asked }: LevelVersion,
  release: string,
): readonly PodSecurityViolation[] {
  if (level === 'privileged') return [];
  const minor = Math.min(asked, minorNumberOf(release));
  const applies = ({ since, until = Infinity }: PodSecurityCheck) =>
    since <= minor && minor < until;
  const restricted = level === 'restricted' ? restrictedChecks.filter(applies) : [];
  const overridden = restricted.map(({ overrides }) => overrides);
  const baseline = Object.entries(baselineChecks).flatMap(([id, checks]) =>
    overridden.includes(id) ? [] : checks.filter(applies),
  );
  return [...baseline, ...restricted].flatMap(({ find }) => find(pod, minor) ?? []);
}

/** `host namespaces, privileged`. */
export const reasonsText = (findings: readonly PodSecurityViolation[]): string =>
  findings.map(({ reason }) => reason).join(', ');

/** `privileged (container "a" must not set securityContext.privileged=true)`. */
export const detailsText = (findings: readonly PodSecurityViolation[]): string =>
  findings
    .map(({ reason, detail }) => (detail === '' ? reason : `${reason} (${detail})`))
    .join(', ');
