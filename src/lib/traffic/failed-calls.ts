/** Finds where a visitor's request failed. */
import type { VisitorCall, VisitorRequest } from './visitors.ts';

/** Whether a call did not work. A stand-in gets no status from a real program. */
export const isUnsuccessful = ({ status, problem, assumed }: VisitorCall): boolean =>
  (status ?? 0) >= 400 || (assumed === undefined ? status === undefined : problem !== undefined);

/** Whether a call can be the cause of its caller's failure. */
export const hasFailed = (call: VisitorCall): boolean =>
  call.assumed !== 'optional' && isUnsuccessful(call);

/** Whether a stand-in's call has reached a real program, which gives it no status. */
export const isAccepted = ({ assumed, hasArrived, status, problem }: VisitorCall): boolean =>
  assumed !== undefined && hasArrived === true && (status ?? problem) === undefined;

/** Whether a call was still waiting for its response when its caller gave up. */
export const isUnanswered = ({ status, problem = 'timeout' }: VisitorCall): boolean =>
  status === undefined && problem === 'timeout';

/** A stand-in may call two ports of one Service. */
const destinationOf = ({ service, address, assumed }: VisitorCall): string =>
  service === undefined ? address : service.uid + (assumed ? address.replace(/.*:/, ':') : '');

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
    const attempts = new Map(made.map((each) => [destinationOf(each), each]));
    const failed = [...attempts.values()].filter(hasFailed);
    const hasWaited: boolean = isUnanswered(call) || call.status === 504;
    call = failed.find((each) => isUnanswered(each) === hasWaited) ?? failed[0];
  }
  return chain;
}
