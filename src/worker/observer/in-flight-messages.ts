/** Messages that are new or still in flight, for the cluster view to draw. */
import type { Ms } from '../../kernel/index.ts';
import type { Flight } from '../protocol.ts';

/** The maximum number of messages in one update. The newest are kept. */
const maxFlights = 400;

export class InFlightMessages {
  private flights: Flight[] = [];
  private sentCount = 0;
  /** The list length at which messages that have arrived are pruned. */
  private pruneThreshold = 4 * maxFlights;

  /** Adds a message. Prunes old ones, in case no update is taken for a long time. */
  add(flight: Flight): void {
    const { flights } = this;
    flights.push(flight);
    if (flights.length < this.pruneThreshold) return;
    const first = flights.length - maxFlights;
    const isKept = ({ dueAt }: Flight, i: number) => i >= first || dueAt >= flight.sentAt;
    this.sentCount = flights.slice(0, this.sentCount).filter(isKept).length;
    this.flights = flights.filter(isKept);
    // Doubling the threshold avoids a full scan per message when many are in flight.
    this.pruneThreshold = Math.max(4 * maxFlights, 2 * this.flights.length);
  }

  /** Returns the messages not yet sent to the page; with `reset`, all that are in flight. */
  update(now: Ms, reset: boolean): readonly Flight[] {
    const unsent = this.flights.slice(this.sentCount);
    this.flights = this.flights.filter(({ dueAt }) => dueAt >= now);
    this.sentCount = this.flights.length;
    return (reset ? this.flights : unsent).slice(-maxFlights);
  }
}
