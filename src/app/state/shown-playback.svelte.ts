/** Holds the playback state, so that the passing of time updates only those who read the time. */
import type { Playback } from '../../worker/protocol.ts';
import { IDLE_PLAYBACK } from './idle.ts';

export class ShownPlayback {
  /** Its `until` and `factor` always have the latest value. Any other change makes a new object. */
  current = $state.raw<Playback>(IDLE_PLAYBACK);
  readonly #moving = $state({ until: 0, factor: 0 });
  #steadyJson = '';

  update({ until, factor, ...steady }: Playback): void {
    const moving = Object.assign(this.#moving, { until, factor });
    const json = JSON.stringify(steady);
    if (json === this.#steadyJson) return;
    this.#steadyJson = json;
    this.current = {
      ...steady,
      get until() {
        return moving.until;
      },
      get factor() {
        return moving.factor;
      },
    };
  }
}
