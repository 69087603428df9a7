/** The inputs of one arrangement: the facts, the moments, and how much room there is. */
import type { Ms } from '../../../../kernel/index.ts';
import type { CloudFacts } from './facts.ts';
import type { Moments } from './moments.ts';

export interface Density {
  /** Whether a zone's nodes are side by side, above its disks. */
  readonly isAcross?: boolean;
  /** Whether Pods that are alike share a box. */
  readonly isCounted?: boolean;
  /** `flat` puts a node's parts into two rows. `least` also has fewer words. `narrow` has those in one column. */
  readonly detail: 'full' | 'flat' | 'least' | 'narrow';
  readonly podColumns: number;
  /** Whether the cards are left of the zones, and not above them. */
  readonly hasCardsBeside?: boolean;
  /** Whether it draws only the zone in which most has happened. */
  readonly isOneZone?: boolean;
  /** For each zone. */
  readonly maxNodes: number;
}

export interface Sheet extends CloudFacts {
  readonly moments: Moments;
  readonly density: Density;
}

export const isBrief = ({ density: { detail } }: Sheet): boolean =>
  detail === 'least' || detail === 'narrow';

export const secondsBetween = (from: Ms, until: Ms): number =>
  Math.max(0, Math.round((until - from) / 1000));
