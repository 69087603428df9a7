/** The user's choices within statecharts. They last until the page is reloaded. */
import type { ChartChoice } from '../../../worker/protocol.ts';

class ChartChoices {
  /** The selection for which the inspector should switch to its statechart tab. */
  requested = $state<string | undefined>();
  #bySelection = $state.raw<ReadonlyMap<string | undefined, ChartChoice>>(new Map());

  /** @param selected a key in the cluster view, or undefined for the diagram of a lesson's step. */
  of(selected: string | undefined): ChartChoice | undefined {
    return this.#bySelection.get(selected);
  }

  change(selected: string | undefined, changes: ChartChoice): void {
    this.#bySelection = new Map(this.#bySelection).set(selected, {
      ...this.of(selected),
      ...changes,
    });
  }

  clear(selected: string | undefined): void {
    this.#bySelection = new Map([...this.#bySelection].filter(([key]) => key !== selected));
  }
}

export const chartChoices = new ChartChoices();
