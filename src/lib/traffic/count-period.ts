/** Decides which requests count, for goals, the chart, the narration and an incident's report. */
import { visitorStreamId } from './visitor-input.ts';
import type { CountPeriod, VisitorTarget } from './visitors.ts';

export const wholeSession: CountPeriod = { scope: 'session', since: 0, targets: [] };

/** Whether a period counts a target's requests. Those of `hey` have no target. */
export const countsTarget = ({ targets }: CountPeriod, to: VisitorTarget | undefined): boolean =>
  targets.length === 0 || (to !== undefined && targets.includes(visitorStreamId(to)));
