/** Returns a user's name for display, without its `system:` prefixes. */
import { words } from './index.svelte.ts';

export const displayUser = (user: string): string =>
  user === 'kubernetes-admin'
    ? words.now.you
    : user
        .replace(/^system:serviceaccount:[^:]+:/, '')
        .replace(/^system:node:/, 'kubelet ')
        .replace(/^system:/, '');
