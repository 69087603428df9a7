class Cued {
  /** The keys of the objects that a lesson's cue highlights. */
  keys = $state.raw<readonly string[]>([]);
  /** The keys of a close-up's objects, while the whole cluster has its place. */
  subject = $state.raw<readonly string[]>([]);
  readonly all = $derived([...this.keys, ...this.subject]);
}

export const cued = new Cued();
