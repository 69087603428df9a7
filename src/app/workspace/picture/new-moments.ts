import type { Moment } from '../../../lib/picture/picture.ts';

/** A moment that repeats within this many real ms is steady traffic, whose path stays drawn. */
const REPEAT_MS = 1_500;

/** Finds the moments whose paths are animated. */
export class NewMoments {
  #known = new Map<string, { readonly at: number; readonly seenAt: number }>();

  /** Returns the ids of the moments that happened since the last call. `now` is in real ms. */
  take(moments: readonly Moment[], now: number): string[] {
    const before = this.#known;
    this.#known = new Map();
    return moments.flatMap(({ id, at }) => {
      const last = before.get(id);
      this.#known.set(id, last?.at === at ? last : { at, seenAt: now });
      return last === undefined || (last.at !== at && now - last.seenAt > REPEAT_MS) ? id : [];
    });
  }
}
