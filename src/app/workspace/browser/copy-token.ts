/** Copies a token from the console, so that it can be pasted into a form. */
import { copyText } from '../../ui/clipboard.ts';
import { notify } from '../../ui/notices.svelte.ts';
import { messages } from './messages.ts';

export async function copyToken(token: string): Promise<void> {
  if (await copyText(token)) {
    notify(messages.current.tokenCopied, 'good');
  } else {
    notify(messages.current.tokenNotCopied, 'bad');
  }
}
