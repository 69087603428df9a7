/** Prepares a chain of causes for display: grouped by object, with repeated writes merged. */
import type { ChangeCause, Reason } from '../../../worker/protocol.ts';

export interface CauseStep extends Pick<ChangeCause, 'program' | 'webhooks'> {
  /** The time of the latest repetition. */
  readonly at: number;
  readonly by: string;
  readonly verb: string;
  readonly because: Reason | undefined;
  readonly times: number;
}

export interface CauseGroup {
  /** For example `Pod web-1`. */
  readonly what: string;
  readonly steps: readonly CauseStep[];
}

/**
 * Groups causes by object.
 * @param causes newest first, each with `what` as `VERB KIND NAME`.
 */
export function groupCauses(causes: readonly ChangeCause[]): CauseGroup[] {
  const links: { what: string; steps: CauseStep[] }[] = [];
  for (const { at, by, what: change, because, ...actors } of causes) {
    const [, verb = '', what = ''] = /^(\S+) (.*)$/.exec(change) ?? [];
    let link = links.at(-1);
    if (link?.what !== what) links.push((link = { what, steps: [] }));
    const last = link.steps.at(-1);
    const isSame =
      last?.by === by &&
      last.verb === verb &&
      last.because?.join() === because?.join() &&
      last.program?.name === actors.program?.name &&
      last.program?.pod === actors.program?.pod &&
      last.webhooks?.join() === actors.webhooks?.join();
    if (last !== undefined && isSame) link.steps.splice(-1, 1, { ...last, times: last.times + 1 });
    else link.steps.push({ at, by, verb, because, ...actors, times: 1 });
  }
  return links;
}
