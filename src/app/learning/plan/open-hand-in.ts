import { mount, unmount } from 'svelte';
import type { CoursePlan } from '../../../worker/for-plans.ts';
import HandInDialog from './HandInDialog.svelte';

/** @param onsingle hands in only the open lesson instead. */
export function openPlanHandIn(plan: CoursePlan, onsingle?: () => void): void {
  if (document.querySelector('dialog[open]') !== null) return;
  const onclose = (isSingle = false): void =>
    void unmount(shown).then(() => isSingle && onsingle?.());
  const props = { plan, onclose, offersSingle: onsingle !== undefined };
  const shown = mount(HandInDialog, { target: document.body, props });
}
