/** The renderer: SVG for objects, with two canvases over it for Pod dots and moving messages. */
import { select } from 'd3-selection';
import type { Flight } from '../worker/protocol.ts';
import type { Camera, Palette } from './canvas.ts';
import { applyCamera, clearCanvas, drawDots, readPalette } from './canvas.ts';
import type { FlightPainter } from './flight-canvas.ts';
import type { Frame } from './frame.ts';
import type { Box, Point } from './geometry.ts';
import { layers } from './layers/index.ts';
import { updateRings } from './layers/rings.ts';
import type { Layer, LayerRoot } from './layer.ts';
import { drawWithBudget, isOverBudget, setAttrs } from './layer.ts';

export interface Surfaces {
  readonly svg: SVGSVGElement;
  readonly dots: HTMLCanvasElement;
  readonly flights: HTMLCanvasElement;
}

export interface AnimationState {
  readonly now: number;
  readonly flights: readonly Flight[];
  readonly isStill: boolean;
  readonly isReduced: boolean;
  /** Whether a component acts in the current narration sentence. */
  readonly isActing: (machine: string, component: string) => boolean;
}

export interface SceneRenderer {
  /**
   * Draws the changes since the last frame, for at most about `ms` real ms. Returns whether it
   * finished; if not, call it again with the same frame.
   */
  draw(frame: Frame, ms?: number): boolean;
  /**
   * Updates all that depends on the clock: flights, rings, highlights. Returns false if unchanged.
   */
  tick(state: AnimationState): boolean;
  setCamera(camera: Camera): void;
  resize(width: number, height: number, ratio: number): void;
  /** Reads the colours of the theme again. */
  restyle(): void;
  /** Adds a layer on top of the others. */
  add(layer: Layer): void;
  /** Draws flights from now on. The first picture has none, so their code loads later. */
  addFlights(painter: FlightPainter): void;
  /** Returns the key of the Pod dot or hollow node at a point, in pixels from the view's corner. */
  hit(at: Point): string | undefined;
}

export function createRenderer(surfaces: Surfaces): SceneRenderer {
  const root = select(surfaces.svg).append('g').attr('class', 'camera') as unknown as LayerRoot;
  const planeOf = (layer: Layer) => ({
    layer,
    plane: root.append('g').attr('class', `layer ${layer.name}`) as unknown as LayerRoot,
  });
  const planes = layers.map(planeOf);
  const dotsContext = surfaces.dots.getContext('2d') as CanvasRenderingContext2D;
  let paintFlights: FlightPainter | undefined;
  let frame: Frame | undefined;
  let camera: Camera = { x: 0, y: 0, k: 1 };
  let palette: Palette = {};
  let ratio = 1;
  let size = { width: 0, height: 0 };
  /** The state that was last drawn. Undefined if the frame or the camera has changed since. */
  let shown: AnimationState | undefined;
  surfaces.flights.hidden = true;
  /** The number of layers, from the back, that show the whole frame. */
  let finished = 0;
  /** The keys of the actors that are highlighted. Undefined after a draw, which may add elements. */
  let litActors: string | undefined;

  function redrawDots(): void {
    shown = undefined;
    // An empty canvas costs as much to composite as a full one, so hide it.
    surfaces.dots.hidden = frame === undefined || frame.dots.length === 0;
    if (frame === undefined || surfaces.dots.hidden) return;
    clearCanvas(dotsContext);
    applyCamera(dotsContext, camera, ratio);
    drawDots(dotsContext, frame.dots, palette, frame.highlighted);
  }

  return {
    draw(next, ms = Infinity) {
      const isOther = frame !== next;
      const hadDots = (frame?.dots.length ?? 0) > 0;
      const hadHighlight = frame?.highlighted !== undefined;
      frame = next;
      if (isOther) finished = 0;
      litActors = undefined;
      shown = undefined;
      const isWhole = drawWithBudget(ms, () => {
        for (const { layer, plane } of planes.slice(finished)) {
          // A new frame joins every layer, so that nothing stays of a removed object.
          if (isOverBudget() && !isOther) return;
          layer.draw(plane, next);
          if (!isOverBudget()) finished += 1;
        }
      });
      if (hadHighlight || next.highlighted) markPods(surfaces.svg, next.highlighted);
      if (isOther && (hadDots || next.dots.length > 0)) redrawDots();
      return isWhole;
    },
    tick(state) {
      if (frame === undefined || isSame(state, shown)) return false;
      shown = state;
      updateRings(surfaces.svg, state.now);
      const actors = actorsIn(frame, state.isActing);
      if (actors.join() !== litActors) highlight(surfaces.svg, actors);
      litActors = actors.join();
      paintFlights?.(frame, { ...size, ratio, camera, palette }, state);
      return true;
    },
    setCamera(next) {
      camera = next;
      setAttrs(root.node() as Element, {
        transform: `translate(${next.x},${next.y}) scale(${next.k})`,
      });
      redrawDots();
    },
    resize(width, height, nextRatio) {
      ratio = nextRatio;
      size = { width, height };
      surfaces.dots.width = Math.round(width * ratio);
      surfaces.dots.height = Math.round(height * ratio);
      redrawDots();
    },
    restyle() {
      palette = readPalette(surfaces.svg);
      redrawDots();
    },
    add: (layer) => void planes.push(planeOf(layer)),
    addFlights(painter) {
      paintFlights = painter;
      shown = undefined;
    },
    hit(at) {
      const x = (at.x - camera.x) / camera.k;
      const y = (at.y - camera.y) / camera.k;
      const isHit = (box: Box): boolean =>
        x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height;
      return (
        frame?.dots.find(isHit)?.uid ?? frame?.fleet?.targets.find(({ box }) => isHit(box))?.key
      );
    },
  };
}

const isSame = (one: AnimationState, other: AnimationState | undefined): boolean =>
  (['now', 'flights', 'isStill', 'isReduced'] as const).every((key) => one[key] === other?.[key]);

/** Returns the keys of the acting Pods and components, or of their machines if they are not drawn. */
function actorsIn(
  { components, machines, pods }: Frame,
  isActing: AnimationState['isActing'],
): string[] {
  const lit = components.flatMap(({ key, component: { name } }) =>
    isActing(key.split('/')[1] ?? '', name) ? [key] : [],
  );
  for (const { key, machine } of machines) {
    const { name, role } = machine;
    const programs =
      role === 'workstation' ? ['kubectl'] : machine.components.map((each) => each.name);
    const acts = programs.some((program) => isActing(name, program));
    const hasLitComponent = lit.some((other) => other.startsWith(`component/${name}/`));
    if (acts && !hasLitComponent) lit.push(key);
  }
  for (const { key, pod } of pods) if (isActing(pod.node ?? '', key)) lit.push(key);
  return lit;
}

function highlight(root: Element, actors: readonly string[]): void {
  for (const element of root.querySelectorAll('[data-acting]')) {
    if (!actors.includes(element.getAttribute('data-key') ?? ''))
      setAttrs(element, { 'data-acting': undefined });
  }
  for (const key of actors) {
    const element = root.querySelector(`[data-key="${key}"]:is(.component, .machine, .pod)`);
    if (element !== null) setAttrs(element, { 'data-acting': '' });
  }
}

/** Marks each Pod, with all that is drawn on it, as highlighted or dimmed. */
function markPods(root: Element, highlighted: Frame['highlighted']): void {
  for (const element of root.querySelectorAll(
    '.layer > :is(.pod, .inner, .flags, .version, .stand-in, .cpu-sign, .ring)',
  )) {
    const isOn = highlighted?.has(element.getAttribute('data-key') ?? '');
    setAttrs(element, { 'data-highlight': highlighted && (isOn ? 'on' : 'off') });
  }
}
