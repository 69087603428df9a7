/** A name and a short explanation, in English and then in Chinese. */
export type Entry = readonly [name: string, about: string, zhName: string, zhAbout: string];

export interface ChartWords {
  readonly chart: Entry;
  /** The plural noun for its instances, in English and Chinese. */
  readonly instances: readonly [string, string];
  readonly states: Readonly<Record<string, Entry>>;
  /** By event, or by `EVENT → STATE` where the target needs its own explanation. */
  readonly events: Readonly<Record<string, Entry>>;
}

export type WordsByChart = Readonly<Record<string, ChartWords>>;
