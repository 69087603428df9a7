import { mount, unmount } from 'svelte';

/** Opens the dialog that saves or sends the result of the open lesson. */
export async function openHandIn(): Promise<void> {
  const { default: HandIn } = await import('./HandIn.svelte');
  if (document.querySelector('dialog[open]') !== null) return;
  const onclose = (): void => void unmount(shown);
  const shown = mount(HandIn, { target: document.body, props: { onclose } });
}
