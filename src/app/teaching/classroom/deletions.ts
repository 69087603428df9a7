/** Carries out the requests of learners who have left and want their work deleted. */
import { localLearners, readMembership, writeMembership } from './membership.ts';
import { request } from './request.ts';

/** The tokens that the running class does not know. A later page tries again: it may reach their class. */
const unknownTokens = new Set<string>();

export async function sendDeletions(): Promise<void> {
  for (const { is, name, token, profile } of localLearners()) {
    if (is !== 'leaving' || unknownTokens.has(token)) continue;
    const reply = await request('DELETE', 'me', token);
    if ('problem' in reply) {
      if (reply.problem === 'unknown') unknownTokens.add(token);
    } else if (readMembership(profile)?.is === 'leaving')
      writeMembership({ is: 'left', name, token }, profile);
  }
}
