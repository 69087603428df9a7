/** Leaves out the findings that only negate their goal, or quote a field which a learner neither writes nor reads. */
import type { Finding } from '../../lesson/goals/finding/finding.ts';

const innerField =
  /^(kubeadm|raft|units|atBoot|pods\.containers|status\.(\w+Statuses|conditions))\b|^status\b.*\.conditions(\[\d*\])?\.status$/;
/** The inner fields that have a sentence of their own. */
const knownField =
  /^(kubeadm\.done|atBoot\.(hasSwap|isForwarding)|status\.(conditions\[Ready\].*|containerStatuses\[\d*\]\.ready)|.*\.user\.linux\.uid)$/;
/** Matches the link that `systemctl enable` creates. */
const unitLink = /^\/etc\/systemd\/.*\.wants\//;

export function withoutObscure(finding: Finding): Finding | undefined {
  if (finding.is === 'absent') {
    const { name, file, isInContainer } = finding.subject;
    return (finding.near ?? name ?? file ?? isInContainer) && !unitLink.test(file ?? '')
      ? finding
      : undefined;
  }
  if (finding.is === 'response') return finding.last && finding;
  if (finding.is !== 'value' || finding.subject.file !== undefined) return finding;
  const { subject, relation, actual, want, nearest } = finding;
  const { field = '', kind, isFiltered } = subject;
  const hasNoContainer =
    /^(pods\.containers|status\.containerStatuses)$/.test(field) &&
    (relation === 'any' || (!isFiltered && actual === '0'));
  const isObscure =
    kind === 'EndpointSlice' ||
    // Swarm's roles are part of dockerd, and no processes that a learner could look for.
    (field === 'daemons' && want.startsWith('swarm-')) ||
    (innerField.test(field) && !knownField.test(field) && !hasNoContainer);
  return isObscure ? undefined : { ...finding, nearest: nearest && withoutObscure(nearest) };
}
