/** Limits a computation by the events that it simulates, so that it ends at the same point on every computer. */

export class EventLimitError extends Error {}

let eventsLeft: number | undefined;

/** Runs a function. Throws an EventLimitError once all its worlds together have processed `maxEvents`. */
export function withinEventLimit<Result>(maxEvents: number, run: () => Result): Result {
  eventsLeft = maxEvents;
  try {
    return run();
  } finally {
    eventsLeft = undefined;
  }
}

export function countEvent(): void {
  if (eventsLeft !== undefined && --eventsLeft < 0)
    throw new EventLimitError('the simulation has reached its limit of events');
}
