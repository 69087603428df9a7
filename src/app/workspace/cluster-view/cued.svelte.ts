import type { Annotation } from '../../../scene/frame.ts';

/** The keys of the objects that a lesson's cue highlights. */
export const cued = $state({ keys: [] as readonly string[] });

let annotation = $state.raw<Annotation>();

/** The open diagram's drawing on the nodes. */
export const annotated = {
  get annotation(): Annotation | undefined {
    return annotation;
  },
  set annotation(next) {
    annotation = next;
  },
};
