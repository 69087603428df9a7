/** Finds where a visitor's request failed. */
import type { VisitorCall, VisitorRequest } from './visitors.ts';

const hasFailed = ({ status }: VisitorCall): boolean => status === undefined || status >= 400;

/** Whether a call was still waiting for its response when its caller gave up. */
export const isUnanswered = ({ status, problem = 'timeout' }: VisitorCall): boolean =>
  status === undefined && problem === 'timeout';

/** Returns the calls from the visitor's own to the one where the request failed. */
export function failedCallsOf({ calls, isServed }: VisitorRequest): VisitorCall[] {
  const chain: VisitorCall[] = [];
  let call = isServed ? undefined : calls.findLast(({ parent }) => parent === undefined);
  while (call !== undefined) {
    chain.push(call);
    // A broken connection is not the fault of the calls behind it.
    if (call.status === undefined && !isUnanswered(call)) break;
    const index = calls.indexOf(call);
    const made = calls.slice(index + 1).filter(({ parent }) => parent === index);
    // A proxy tries a Service's Pods in turn, and only its last attempt counts.
    const attempts = new Map(made.map((each) => [each.service?.uid ?? each.address, each]));
    const failed = [...attempts.values()].filter(hasFailed);
    const hasWaited: boolean = isUnanswered(call) || call.status === 504;
    call = failed.find((each) => isUnanswered(each) === hasWaited) ?? failed[0];
  }
  return chain;
}
