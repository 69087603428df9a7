/** A member's role as a statechart, for display only. It mirrors the role that Raft decides. */
import { setup } from 'xstate';
import { Chart } from '../../kernel/index.ts';

/** The event that leads to each role. */
export const roleEvents = {
  follower: 'stepDown',
  'pre-candidate': 'electionTimeout',
  candidate: 'campaign',
  leader: 'elected',
} as const;

/**
 *   follower ──electionTimeout──▶ preCandidate ──campaign──▶ candidate ──elected──▶ leader
 *       ▲──────────────────────────────┴──────── stepDown ───────┴────────────────────┘
 */
export const memberMachine = setup({
  types: { events: {} as { type: (typeof roleEvents)[keyof typeof roleEvents] } },
}).createMachine({
  id: 'etcd-member',
  initial: 'follower',
  states: {
    follower: { on: { electionTimeout: 'preCandidate', campaign: 'candidate' } },
    preCandidate: { on: { campaign: 'candidate', stepDown: 'follower' } },
    candidate: { on: { elected: 'leader', electionTimeout: 'preCandidate', stepDown: 'follower' } },
    leader: { on: { stepDown: 'follower' } },
  },
});

export const memberChart = new Chart(memberMachine);
