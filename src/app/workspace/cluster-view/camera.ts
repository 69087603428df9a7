/** The camera: wheel, drag and pinch through d3-zoom, and its own eased animations. */
import { select } from 'd3-selection';
import type { ZoomBehavior, ZoomTransform } from 'd3-zoom';
import type { Box } from '../../../scene/geometry.ts';

export interface CameraTransform {
  readonly x: number;
  readonly y: number;
  readonly k: number;
}

const ANIMATION_MS = 380;
export const SCALE_MAX = 24;

export class Camera {
  #host: SVGSVGElement;
  #moved: (shot: CameraTransform, isByUser: boolean) => void;
  /** The d3-zoom gestures. They are loaded after the first render, which does not need them. */
  #gestures:
    | { zoom: ZoomBehavior<SVGSVGElement, unknown>; at: (shot: CameraTransform) => ZoomTransform }
    | undefined;
  #bounds: { box: Box; fit: number } | undefined;
  #moving = 0;
  /** Whether code is moving the camera. d3-zoom attributes every move to a recent wheel event. */
  #isOwnMove = false;
  transform: CameraTransform = { x: 0, y: 0, k: 1 };

  constructor(host: SVGSVGElement, moved: (shot: CameraTransform, isByUser: boolean) => void) {
    this.#host = host;
    this.#moved = moved;
    // The view still works if the gestures fail to load.
    this.#loadGestures().catch(() => undefined);
  }

  async #loadGestures(): Promise<void> {
    const { zoom, zoomIdentity } = await import('d3-zoom');
    const gestures = zoom<SVGSVGElement, unknown>()
      .scaleExtent([0.2, SCALE_MAX])
      .filter((event: Event) => isForCamera(event))
      .on('zoom', (event: { transform: CameraTransform }) => {
        const isByUser = !this.#isOwnMove;
        if (isByUser) cancelAnimationFrame(this.#moving);
        const { x, y, k } = event.transform;
        this.transform = { x, y, k };
        this.#moved(this.transform, isByUser);
      });
    select(this.#host).call(gestures).on('dblclick.zoom', null);
    this.#gestures = { zoom: gestures, at: ({ x, y, k }) => zoomIdentity.translate(x, y).scale(k) };
    if (this.#bounds !== undefined) this.limit(this.#bounds.box, this.#bounds.fit);
    this.#set(this.transform);
  }

  /** Sets the minimum scale, at which the whole scene is visible, and the limits for dragging. */
  limit(box: Box, fit: number): void {
    const slack = 80;
    this.#bounds = { box, fit };
    this.#gestures?.zoom.scaleExtent([fit, SCALE_MAX]).translateExtent([
      [box.x - slack, box.y - slack],
      [box.x + box.width + slack, box.y + box.height + slack],
    ]);
  }

  moveTo(target: CameraTransform, isInstant: boolean): void {
    cancelAnimationFrame(this.#moving);
    const from = this.transform;
    if (isInstant) return this.#set(target);
    const start = performance.now();
    const move = (time: number): void => {
      const share = Math.min(1, Math.max(0, (time - start) / ANIMATION_MS));
      const eased = 1 - (1 - share) ** 3;
      const k = from.k * (target.k / from.k) ** eased;
      const mix = target.k === from.k ? eased : (k - from.k) / (target.k - from.k);
      this.#set({
        k,
        x: from.x + (target.x - from.x) * mix,
        y: from.y + (target.y - from.y) * mix,
      });
      if (share < 1) this.#moving = requestAnimationFrame(move);
    };
    this.#moving = requestAnimationFrame(move);
  }

  #set(shot: CameraTransform): void {
    if (this.#gestures === undefined) {
      this.transform = shot;
      return this.#moved(shot, false);
    }
    const { zoom, at } = this.#gestures;
    this.#isOwnMove = true;
    select(this.#host).call(zoom.transform, at(shot));
    this.#isOwnMove = false;
  }
}

/** Returns the transform that shows a whole box with a margin around it. */
export function transformToFit(
  box: Box,
  width: number,
  height: number,
  closest = 4,
): CameraTransform {
  const k = Math.min(closest, (width * 0.86) / box.width, (height * 0.82) / box.height);
  return {
    k,
    x: width / 2 - k * (box.x + box.width / 2),
    y: height / 2 - k * (box.y + box.height / 2),
  };
}

function isForCamera(event: Event): boolean {
  if (event.type === 'wheel') return true;
  const mouse = event as MouseEvent;
  return !mouse.button && !mouse.ctrlKey;
}
