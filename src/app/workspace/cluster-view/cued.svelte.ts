import type { Annotation } from '../../../scene/frame.ts';

/** The keys of the objects that a lesson's cue highlights. */
export const cued = $state({ keys: [] as readonly string[] });

/** The open diagram's drawing on the nodes. `version` increases whenever it changes. */
export const annotated: { annotation?: Annotation | undefined; version: number } = { version: 0 };
