import { mount, unmount } from 'svelte';
import Confirm from './Confirm.svelte';

/** Asks in a dialog whose title and confirming button name the action. Returns the answer. */
export function askToConfirm(action: string, text: string): Promise<boolean> {
  return new Promise((resolve) => {
    const onclose = (): void => void unmount(shown).then(() => resolve(false));
    const props = { title: action, text, onconfirm: () => resolve(true), onclose };
    const shown = mount(Confirm, { target: document.body, props });
  });
}
