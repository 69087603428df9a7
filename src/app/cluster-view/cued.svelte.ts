/** The keys of the objects that a lesson's cue highlights. */
export const cued = $state({ keys: [] as readonly string[] });
