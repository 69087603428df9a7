/** Copies a token from the console, so that it can be pasted into a form. */
import { world } from '../../state/world.svelte.ts';
import { messages } from './messages.ts';

export async function copyToken(token: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(token);
    world.notify(messages.current.tokenCopied, 'good');
  } catch {
    world.notify(messages.current.tokenNotCopied, 'bad');
  }
}
