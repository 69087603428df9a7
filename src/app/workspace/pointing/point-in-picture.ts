/** Connects a drawn picture with what is pointed at. */
import type { Attachment } from 'svelte/attachments';
import type { PictureLayout } from '../../../lib/picture/shapes.ts';
import { selection } from '../../state/selection.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { followPointer } from './follow-pointer.ts';
import { matchingShapes, referentAt } from './shape-referents.ts';
import { addTarget } from './targets.ts';

const none: ReadonlySet<string> = new Set();

/** Returns the ids of the shapes to highlight. It is reactive. */
export function highlightedShapes(layout: PictureLayout | undefined): ReadonlySet<string> {
  const { pointed } = selection;
  return pointed && layout ? matchingShapes(pointed, layout.shapes, world.model) : none;
}

/** Points at a shape for the keyboard. Undefined ends that. */
export function pointAtShape(id: string | undefined, layout: PictureLayout | undefined): void {
  selection.point(referentAt(id, layout?.shapes ?? [], world.model), pointAtShape);
}

/** Makes the elements with `data-shape` react to the pointer and to a tap. */
export function pointInPicture(
  layout: () => PictureLayout | undefined,
): Attachment<HTMLElement | SVGElement> {
  const shapes = (): PictureLayout['shapes'] => layout()?.shapes ?? [];
  return (element) => {
    const stops = [
      addTarget((pointed) => matchingShapes(pointed, shapes(), world.model).size > 0),
      followPointer(element, ({ target }) => {
        const id = (target as Element).closest<SVGElement>('[data-shape]')?.dataset['shape'];
        return referentAt(id, shapes(), world.model);
      }),
    ];
    return () => stops.forEach((stop) => stop());
  };
}
