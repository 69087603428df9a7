/** The inputs of the drawing: the facts and the moments. */
import type { Ms } from '../../../../kernel/index.ts';
import type { CloudFacts } from './facts.ts';
import type { Moments } from './moments.ts';

export interface Sheet extends CloudFacts {
  readonly moments: Moments;
}

export const secondsBetween = (from: Ms, until: Ms): number =>
  Math.max(0, Math.round((until - from) / 1000));
