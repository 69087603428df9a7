/** A stub for d3-transition. The camera animates itself, so there is nothing to interrupt. */
import { selection } from 'd3-selection';

(selection.prototype as unknown as Record<string, unknown>)['interrupt'] = function interruptAll(
  this: unknown,
) {
  return this;
};

export const interrupt = (): void => undefined;
