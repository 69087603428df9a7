/** Takes what the main pane shows in the current step, for print. */
import type { Picture } from '../../../lib/picture/picture.ts';
import type { DiagramView } from '../../../worker/protocol.ts';
import { sleep } from '../../learning/lesson/actions/perform.ts';
import { world } from '../../state/world.svelte.ts';

export type StepPicture =
  | { readonly closeUp: Picture }
  /** A statechart. */
  | { readonly diagram: DiagramView }
  /** The node view, as SVG. */
  | { readonly nodes: string };

/** Real ms in which the node view draws an update and ends its transitions. */
const DRAW_MS = 500;

/** Returns the step's close-up or diagram, or undefined if it shows neither. */
export async function takeSubject(): Promise<StepPicture | undefined> {
  const show = world.lesson?.subject?.show;
  if (show === 'picture') {
    const view = await world.director?.picture({});
    return view && { closeUp: view.picture };
  }
  const diagram = show === 'diagram' ? await world.director?.diagram({}) : undefined;
  if (diagram?.picture) return { closeUp: diagram.picture };
  return diagram?.data && { diagram };
}

/** Copies the node view that is drawn in `stage`, so that it scales to any paper width. */
export async function takeNodes(stage: Element | undefined): Promise<StepPicture | undefined> {
  await sleep(DRAW_MS);
  const drawn = stage?.querySelector('svg')?.cloneNode(true) as SVGElement | undefined;
  if (drawn === undefined) return undefined;
  const [width, height] = [drawn.getAttribute('width'), drawn.getAttribute('height')];
  drawn.setAttribute('viewBox', `0 0 ${width} ${height}`);
  drawn.removeAttribute('width');
  drawn.removeAttribute('height');
  return { nodes: drawn.outerHTML };
}
