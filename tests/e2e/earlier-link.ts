import { toFragment } from '../../src/app/session/share.ts';
import { revisions } from '../../src/lib/corrections.ts';

/** Returns the fragment of a sandbox of 1.0.0 in which one line was typed. */
export const earlierLink = (text: string): string =>
  toFragment({
    format: 'kubarium-session',
    version: 1,
    revision: revisions['1.0.0'],
    world: 'three-nodes@1.37.4',
    seed: 1,
    epoch: 1_767_599_880_000,
    inputs: [{ at: 121_000, input: { type: 'line', terminal: 'console', text } }],
    until: 130_000,
  })!;
