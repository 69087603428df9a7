import { tick } from 'svelte';

/** Focuses an element once a change has been drawn. Moving or removing a row loses the focus. */
export async function focusById(id: string): Promise<void> {
  await tick();
  document.querySelector<HTMLElement>(`#${id}`)?.focus();
}
