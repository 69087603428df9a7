/** Reports what a component has decided about an object, where the API does not show it. */
import type { Ms, Site } from '../../kernel/index.ts';

export interface Verdicts {
  /** For a Pod: when the taint eviction controller will delete it. Undefined if it will not. */
  readonly evictsAt?: Ms | undefined;
  /** For an Ingress: whether the controller in the Pod with this name serves it. */
  readonly [controller: `servedBy ${string}`]: boolean | undefined;
}

/** Not hashed. Its verdicts replace earlier ones with the same names. */
export type VerdictReport = {
  readonly type: 'verdict';
  readonly uid: string;
  readonly verdicts: Verdicts;
};

export const reportVerdicts = (site: Site, uid: string, verdicts: Verdicts): void =>
  site.report({ type: 'verdict', uid, verdicts } satisfies VerdictReport);
