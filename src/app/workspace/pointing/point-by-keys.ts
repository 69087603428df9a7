/** Lets two keys walk through the names in a focused text, so that no name needs a tab stop. */
import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';
import { selection } from '../../state/selection.svelte.ts';
import { announcer } from '../../ui/announcer.ts';
import { spotsIn } from './regions.svelte.ts';
import { hasTarget } from './targets.ts';

/** @param scope selects an element around the text, whose other names are included. */
export function pointByKeys(back: string, forward: string, scope = '*'): Attachment<HTMLElement> {
  return (element) => {
    let index: number | undefined;
    function clear(): void {
      index = undefined;
      // The element also loses the focus while Svelte removes it, when no state may change.
      queueMicrotask(() => selection.point(undefined, press));
    }
    function press(event: KeyboardEvent): void {
      const { key, target, altKey, ctrlKey, metaKey, shiftKey, defaultPrevented } = event;
      if (target !== element || defaultPrevented || altKey || ctrlKey || metaKey || shiftKey)
        return;
      if (key !== back && key !== forward) return clear();
      const spots = spotsIn(element.closest(scope) ?? element);
      const step = key === forward ? 1 : -1;
      const from = index ?? (key === forward ? -1 : 0);
      index = spots
        .map((_, count) => (from + step * (count + 1) + spots.length) % spots.length)
        .find((at) => hasTarget(spots[at]?.referent ?? {}));
      const { place, referent } = spots[index ?? -1] ?? {};
      if (place === undefined) return;
      event.preventDefault();
      selection.point(referent, press);
      const isWord = place instanceof Range;
      (isWord ? place.startContainer.parentElement : place)?.scrollIntoView({ block: 'nearest' });
      announcer.say(isWord ? place.toString() : place.textContent);
    }
    const stops = [on(element, 'keydown', press), on(element, 'blur', clear), clear];
    return () => stops.forEach((stop) => stop());
  };
}
