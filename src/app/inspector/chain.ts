/** A chain of causes as one reads it: thing by thing, and what was done over and over said once. */
import type { Cause, Reason } from '../../worker/protocol.ts';

export interface Step {
  /** When it was done last. */
  readonly at: number;
  readonly by: string;
  readonly verb: string;
  readonly because: Reason | undefined;
  readonly times: number;
}

export interface Link {
  /** `Pod web-1`. */
  readonly what: string;
  readonly steps: readonly Step[];
}

/** @param causes newest first; each says `VERB KIND NAME`. */
export function chainOf(causes: readonly Cause[]): Link[] {
  const links: { what: string; steps: Step[] }[] = [];
  for (const { at, by, what: change, because } of causes) {
    const [, verb = '', what = ''] = /^(\S+) (.*)$/.exec(change) ?? [];
    let link = links.at(-1);
    if (link?.what !== what) links.push((link = { what, steps: [] }));
    const last = link.steps.at(-1);
    const isSame =
      last?.by === by && last.verb === verb && last.because?.join() === because?.join();
    if (last !== undefined && isSame) link.steps.splice(-1, 1, { ...last, times: last.times + 1 });
    else link.steps.push({ at, by, verb, because, times: 1 });
  }
  return links;
}
