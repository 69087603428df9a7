/** Converts a lesson's change of visitors to an input, and back to its written form. */
import type { VisitorsInput, VisitorTarget } from '../lib/traffic/visitors.ts';
import type { Visitors } from './lesson.ts';

export const visitorsInput = ({ to, rate }: Visitors): VisitorsInput => ({
  type: 'visitors',
  to,
  rate,
});

/** Returns a target as a lesson's file has it: `svc/web`. */
export const formatTarget = ({ kind, name }: VisitorTarget): string =>
  `${kind === 'Service' ? 'svc' : 'ingress'}/${name}`;

/** Returns the action as a lesson's file has it. */
export function writtenVisitors({ to, rate }: Visitors): Readonly<Record<string, unknown>> {
  const { kind: _kind, name: _name, namespace, ...options } = to;
  return {
    visitors: formatTarget(to),
    rate,
    ...(namespace !== 'default' && { namespace }),
    ...options,
  };
}
