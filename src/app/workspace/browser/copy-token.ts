/** Copies a token from the console, so that it can be pasted into a form. */
import { copyText } from '../../ui/clipboard.ts';
import { world } from '../../state/world.svelte.ts';
import { messages } from './messages.ts';

export async function copyToken(token: string): Promise<void> {
  if (await copyText(token)) {
    world.notify(messages.current.tokenCopied, 'good');
  } else {
    world.notify(messages.current.tokenNotCopied, 'bad');
  }
}
