/** Returns a user's name for display, without its `system:` prefixes. */
import { isLearnerUser } from '../../lib/learner-user.ts';
import { i18n } from '../locales/i18n.svelte.ts';

export const displayUser = (user: string): string =>
  isLearnerUser(user)
    ? i18n.current.you
    : user
        .replace(/^system:serviceaccount:[^:]+:/, '')
        .replace(/^system:node:/, 'kubelet ')
        .replace(/^system:/, '');
