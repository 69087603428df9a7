/** Messages that are new or still in flight, for the cluster view to draw. */
import type { Ms } from '../../kernel/index.ts';
import type { Flight } from '../views.ts';
import { minDrawnMs } from './flights.ts';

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

  /** Whether the page could draw no message at the time of the last update. */
  get isEmpty(): boolean {
    return this.flights.length === 0;
  }

  /**
   * Returns the messages in flight that the page does not have; with `reset`, all in flight. The
   * page draws only the time `now`, so it never needs a message that has arrived before.
   */
  update(now: Ms, reset: boolean): readonly Flight[] {
    const isDrawn = ({ sentAt, dueAt }: Flight) => Math.max(dueAt, sentAt + minDrawnMs) >= now;
    const unsent = this.flights.slice(this.sentCount).filter(isDrawn);
    this.flights = this.flights.filter(isDrawn);
    this.sentCount = this.flights.length;
    return (reset ? this.flights : unsent).slice(-maxFlights);
  }
}
