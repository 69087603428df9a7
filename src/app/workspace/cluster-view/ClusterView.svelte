<script lang="ts">
  /** The cluster view: the renderer, its camera, and pointer handling. */
  import { untrack, onMount } from 'svelte';
  import type { Frame, CardArea } from '../../../scene/frame.ts';
  import { activeComponentCheck } from '../../../scene/active-component.ts';
  import { compose } from '../../../scene/compose.ts';
  import { boundingBox, type Box } from '../../../scene/geometry.ts';
  import { labelKey } from '../../../scene/highlight.ts';
  import { isChanging } from '../../../scene/model.ts';
  import { OPEN_SCALE } from '../../../scene/pack.ts';
  import { createRenderer, type SceneRenderer } from '../../../scene/renderer.ts';
  import { withVersionColours } from '../../../scene/traffic/version-colours.ts';
  import { BASE_FONT_SIZE, unitOf } from '../../../scene/unit.ts';
  import Button from '../../ui/Button.svelte';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { isSlow, requestDraw, startRenderLoop } from '../../state/render-loop.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { Camera, SCALE_MAX, transformToFit } from './camera.ts';
  import { cpuSigns, withCpuSigns } from './cpu-signs.svelte.ts';
  import { cued } from './cued.svelte.ts';
  import { hintFor } from './hint.ts';
  import { cloudView } from './lazy-cloud.svelte.ts';
  import { clustersView } from './lazy-clusters.svelte.ts';
  import { fleetView } from './lazy-fleet.svelte.ts';
  import { setupOverlay } from './lazy-overlay.svelte.ts';
  import { awaitLongPress } from './long-press.ts';
  import { sceneMessages } from './scene-messages.ts';
  import { versionColours } from './version-colours.svelte.ts';
  import { shows } from '../layout/controls.ts';
  import { withoutComponents } from '../../../scene/without-components.ts';

  let {
    onmenu,
    isIdle = false,
  }: {
    /** Whether a close-up has its place, and its own text form. */
    isIdle?: boolean;
    onmenu: (key: string, at: { x: number; y: number }) => void;
  } = $props();

  let host: HTMLElement;
  let svg: SVGSVGElement;
  let dots: HTMLCanvasElement;
  let flights: HTMLCanvasElement;
  let renderer: SceneRenderer | undefined;
  let camera: Camera | undefined;
  let frame: Frame | undefined;
  /** The frame while it has a Service or a card, and the camera's position, for the visitors' overlay. */
  let visited = $state.raw<Frame>();
  let position = $state.raw({ x: 0, y: 0, k: 1 });
  let width = $state(0);
  let height = $state(0);
  /** The font size of the scene's smallest text. It is larger in presentation mode. */
  let fontSize = BASE_FONT_SIZE;
  let isZoomed = $state(false);
  /** Whether the camera has been positioned since the last resize. */
  let isPlaced = false;
  /** The arguments of `lookAt` while the camera is there. They are applied again if the layout changes. */
  let looked: Parameters<typeof lookAt> | undefined;
  let hint = $state<{ text: string; meaning: string; x: number; y: number } | undefined>();
  /** The signature of the state that the current frame was composed from. */
  let drawn = $state('');
  let hasManyPods = $state(false);
  let isFar = $state(false);

  const MANY_PODS = 60;
  /** The real ms between two frames with many Pods. It grows with their number. */
  const CROWD_MS = { least: 40, most: 130 };
  let cardArea: CardArea | undefined;
  /** The state, besides the model and the size, that the last layout was chosen for. */
  let lastContext = '';
  let composedAt = 0;
  /** The real ms per frame that drawing may take. Where painting is slow, fewer and larger frames cost less. */
  const DRAW_MS = { quick: 5, slow: 20 };
  /** The real ms that the next draw may take. Undefined when the whole frame is drawn. */
  let drawBudget = $state<number>();
  let composing: ReturnType<typeof setTimeout> | undefined;

  const version = $derived((void world.version, world.model.drawnVersion));
  const now = () => performance.now();

  /** Returns a string that changes whenever the frame must be composed again. All its parts must be reactive. */
  function signature(): string {
    const { selected, hovered, focused, expanded } = selection;
    const { resets } = world;
    const shot = position;
    const isOpening = shot.k >= OPEN_SCALE * unitOf(width, height, fontSize);
    const lens = isOpening
      ? `${shot.k.toFixed(2)},${Math.round(shot.x / 40)},${Math.round(shot.y / 40)}`
      : '';
    const looks = [
      selected,
      hovered,
      focused,
      ...expanded,
      ...cued.all,
      ...cpuSigns(),
      JSON.stringify(versionColours()),
    ].join();
    return `${i18n.language}|${version}|${resets}|${width}x${height}|${lens}|${looks}|${shows('components')}`;
  }

  /** Composes the frame, if it is out of date. It runs in a task of its own, apart from the drawing. */
  function recompose(): void {
    clearTimeout(composing);
    composing = undefined;
    if (width === 0) return;
    const wanted = signature();
    if (wanted === drawn) return;
    const isCrowd = world.model.pods.size > MANY_PODS;
    composedAt = now();
    drawn = wanted;
    const { x, y, k } = camera?.transform ?? { x: 0, y: 0, k: 1 };
    const view = { x: -x / k, y: -y / k, width: width / k, height: height / k };
    const { selected, hovered, focused, expanded } = selection;
    if (world.model.cards.size > 0) void loadCardArea();
    setupOverlay.loadIfNeeded(world.model);
    const overlay = setupOverlay.module?.overlay();
    const viewState = { selected, hovered, focused, expanded, cardArea, overlay, cued: cued.all };
    const unit = unitOf(width, height, fontSize);
    const room = { width: width / unit, height: height / unit };
    const special =
      fleetView.moduleFor(world.model) ??
      clustersView.moduleFor(world.model) ??
      cloudView.moduleFor(world.model);
    // While Pods come and go, the layout does not switch back and forth.
    const context = [world.resets, ...expanded].join();
    const kept =
      isPlaced && context === lastContext && isChanging(world.model) ? frame?.choice : undefined;
    lastContext = context;
    const target = JSON.stringify(looked && boxesOf(looked[0]));
    frame = (special?.compose ?? compose)(
      withVersionColours(
        withCpuSigns(shows('components') ? world.model : withoutComponents(world.model)),
        versionColours(),
      ),
      { ...room, scale: k / unit, view },
      { ...viewState, kept, messages: sceneMessages() },
    );
    hasManyPods = isCrowd;
    visited = frame.services.length + frame.cards.length > 0 ? frame : undefined;
    clearHoverIfMoved(frame);
    // A picture of the past is drawn whole, or it would mix two times.
    const isWhole = !isPlaced || (lifecycle.isPreviewing && !isCrowd);
    drawBudget = isWhole ? Infinity : DRAW_MS[isSlow() ? 'slow' : 'quick'];
    requestDraw();
    const fit = fitScale();
    camera?.limit(frame.bounds, fit);
    const isOff = !isPlaced || Math.abs((camera?.transform.k ?? fit) - fit) > 0.001;
    const wasPlaced = isPlaced;
    isPlaced = true;
    if (looked && (!wasPlaced || target !== JSON.stringify(boxesOf(looked[0])))) lookAt(...looked);
    else if (!isZoomed && isOff) showAll(true);
  }

  /** Loads the code for cards, when the first one is needed. */
  async function loadCardArea(): Promise<void> {
    if (isCardAreaRequested) return;
    isCardAreaRequested = true;
    ({ cardArea } = await import('../../../scene/cards/card-area.ts'));
    renderer?.add(cardArea.layer);
    drawn = '';
  }
  let isCardAreaRequested = false;

  /** Returns the scale at which the whole scene fits the view. */
  function fitScale(): number {
    const bounds = frame?.bounds ?? { width: width || 1, height: height || 1 };
    return Math.min(unitOf(width, height, fontSize), width / bounds.width, height / bounds.height);
  }

  /** Whether transitions are off, because a slow computer cannot draw them on every frame. */
  let isSlowDevice = $state(false);

  function renderFrame(): boolean {
    isSlowDevice = isSlow();
    if (width === 0) return false;
    // A new size and a seek cannot wait for another task.
    if (!isPlaced || (lifecycle.isPreviewing && !hasManyPods)) recompose();
    if (frame && drawBudget !== undefined) {
      if (renderer?.draw(frame, drawBudget)) drawBudget = undefined;
      else requestDraw();
    }
    return tick();
  }

  $effect(() => {
    if (width === 0 || drawBudget !== undefined || signature() === drawn) return;
    // With many Pods, single changes cannot be followed, so compose less often.
    const { size } = world.model.pods;
    const rest = size > MANY_PODS ? Math.min(CROWD_MS.most, CROWD_MS.least + size / 10) : 0;
    composing ??= setTimeout(recompose, composedAt + rest - now());
  });

  function tick(): boolean {
    const { model, playback } = world;
    if (renderer === undefined) return false;
    return renderer.tick({
      now: world.now,
      flights: model.flights,
      isStill: !playback.isPlaying,
      isReduced: settings.isMotionReduced,
      isActing: activeComponentCheck(model.story.at(-1), world.now, model.machines),
    });
  }

  onMount(() => {
    renderer = createRenderer({ svg, dots, flights });
    void import('../../../scene/flight-canvas.ts').then(({ flightPainter }) => {
      renderer?.addFlights(flightPainter(flights));
      requestDraw();
    });
    camera = new Camera(svg, (shot, isByHand) => {
      if (isByHand) {
        isZoomed = true;
        looked = undefined;
        hide();
      }
      renderer?.setCamera(shot);
      position = shot;
      requestDraw();
      isFar = shot.k < 0.72;
    });
    const observer = new ResizeObserver(() => resize());
    observer.observe(host);
    resize();
    const stop = startRenderLoop(renderFrame);
    return () => {
      observer.disconnect();
      clearTimeout(composing);
      stop();
    };
  });

  function resize(): void {
    height = host.clientHeight;
    width = height === 0 ? 0 : host.clientWidth;
    isPlaced = false;
    drawBudget = undefined;
    drawn = '';
    if (width === 0) return hide();
    fontSize = parseFloat(getComputedStyle(host).fontSize) || BASE_FONT_SIZE;
    renderer?.resize(width, height, Math.min(2, devicePixelRatio));
    renderer?.restyle();
    requestDraw();
  }

  $effect(() => {
    void [settings.theme, settings.isMotionReduced];
    renderer?.restyle();
    requestDraw();
  });

  // The demo has another font size.
  $effect(() => {
    void lifecycle.isDemo;
    untrack(resize);
  });

  for (const lazy of [setupOverlay, fleetView, clustersView, cloudView]) {
    $effect(() => {
      if (lazy.module === undefined) return;
      renderer?.add(lazy.module.layer);
      drawn = '';
    });
  }

  export function showAll(isCut = false): void {
    isZoomed = false;
    looked = undefined;
    if (width === 0) return;
    const bounds = frame?.bounds ?? { x: 0, y: 0, width, height };
    const k = fitScale();
    const x = Math.max(0, (width - bounds.width * k) / 2);
    camera?.moveTo({ x, y: 0, k }, isCut || settings.isMotionReduced);
  }

  export function zoomTo(key: string): void {
    const box = frame?.places.get(key);
    if (box === undefined) return;
    // A hollow node may be only a few pixels wide.
    const closest = frame?.fleet ? Math.min(SCALE_MAX, Math.max(3, 130 / box.width)) : 3;
    lookAt([key], key.startsWith('group/') ? 8 : closest);
  }

  const boxesOf = (keys: readonly string[]): Box[] =>
    keys.flatMap((key) => frame?.places.get(key) ?? []);

  /** Zooms in as far as still shows all of these keys. A hidden view does so when it is shown. */
  export function lookAt(keys: readonly string[], closest = 1.4): void {
    looked = [keys, closest];
    if (!isPlaced) return;
    const boxes = boxesOf(keys);
    if (boxes.length === 0) return showAll();
    const shot = transformToFit(
      boundingBox(boxes),
      width,
      height,
      closest * unitOf(width, height, fontSize),
    );
    if (shot.k <= fitScale()) return showAll();
    isZoomed = true;
    camera?.moveTo(shot, settings.isMotionReduced || lifecycle.isPreviewing);
  }

  function zoomBy(factor: number): void {
    if (camera === undefined) return;
    const { x, y, k } = camera.transform;
    const next = k * factor;
    isZoomed = true;
    looked = undefined;
    camera.moveTo(
      {
        k: next,
        x: width / 2 - ((width / 2 - x) * next) / k,
        y: height / 2 - ((height / 2 - y) * next) / k,
      },
      settings.isMotionReduced,
    );
  }

  /** Returns an event's position relative to the cluster view. */
  function pointOf(event: MouseEvent): { x: number; y: number } {
    const { left, top } = host.getBoundingClientRect();
    return { x: event.clientX - left, y: event.clientY - top };
  }

  function keyAt(event: MouseEvent): string | undefined {
    const dot = renderer?.hit(pointOf(event));
    if (dot !== undefined) return dot;
    const sign = (event.target as Element).closest('[data-key]');
    return sign?.getAttribute('data-key') ?? undefined;
  }

  const isMark = (key: string | undefined): key is string =>
    key !== undefined && (frame?.places.has(key) === true || world.model.pods.has(key));

  /** The first click may open the inspector, which moves the picture before the second. */
  let firstClick: { readonly key: string | undefined } | undefined;

  function click(event: MouseEvent): void {
    hide();
    if (event.detail > 1) return;
    firstClick = { key: keyAt(event) };
    const note = (event.target as Element).closest('[data-folds]');
    if (note !== null) return selection.toggleExpanded(note.getAttribute('data-folds') ?? '');
    const key = keyAt(event);
    if (key?.startsWith('group/') === true) return zoomTo(key);
    selection.select(isMark(key) ? key : undefined);
  }

  function move(event: PointerEvent): void {
    if (event.pointerType === 'touch') return;
    const key = keyAt(event);
    pointed = isMark(key) ? { key, box: frame?.places.get(key) } : undefined;
    const label = (event.target as Element).closest('[data-label]')?.getAttribute('data-label');
    selection.hover(label ? labelKey(label) : pointed?.key);
    const at = pointOf(event);
    const tooltip = label ? undefined : hintFor(selection.hovered);
    hide();
    if (tooltip === undefined) return;
    // The tooltip of an owner or a Service goes to the far corner, off the Pods that it highlights.
    const hasPods = world.model.owners.has(key ?? '') || world.model.services.has(key ?? '');
    const x = Math.max(
      4,
      Math.min(hasPods ? (at.x > width / 2 ? 0 : width) : at.x + 14, width - 300),
    );
    const y = hasPods ? 4 : Math.min(at.y + 18, height - 80);
    // Asked again: the definitions may have loaded in the meantime.
    hinting = setTimeout(
      () => (hint = { ...(hintFor(selection.hovered) ?? tooltip), x, y }),
      HINT_MS,
    );
  }
  let hinting: ReturnType<typeof setTimeout> | undefined;
  const HINT_MS = 320;

  /** The hovered object and its box when the pointer entered it. It may move or disappear. */
  let pointed: { key: string; box: Box | undefined } | undefined;

  function clearHoverIfMoved({ places }: Frame): void {
    if (pointed === undefined) return;
    const [was, is] = [pointed.box, places.get(pointed.key)];
    if (was?.x === is?.x && was?.y === is?.y) return;
    pointed = undefined;
    selection.hover(undefined);
    hide();
  }

  function hide(): void {
    clearTimeout(hinting);
    hint = undefined;
  }

  function menu(event: MouseEvent): void {
    event.preventDefault();
    hide();
    const key = keyAt(event);
    if (isMark(key)) onmenu(key, { x: event.clientX, y: event.clientY });
  }

  function doubleClick(): void {
    if (firstClick === undefined) return;
    const { key } = firstClick;
    // The second click may have selected the inspector's text.
    getSelection()?.removeAllRanges();
    if (isMark(key)) zoomTo(key);
    else showAll();
  }
</script>

<svelte:window
  onclickcapture={({ detail }) => detail <= 1 && (firstClick = undefined)}
  ondblclick={doubleClick}
/>

<section
  class="stage"
  class:glides={!settings.isMotionReduced &&
    !world.playback.isSeeking &&
    !hasManyPods &&
    !isSlowDevice}
  class:plain={!shows('components')}
  class:outdated={drawn === ''}
  class:far={isFar}
  aria-label={i18n.current.stage}
  bind:this={host}
>
  <!-- The tree below offers the same content and actions to the keyboard and screen readers. -->
  <!-- svelte-ignore a11y_no_static_element_interactions, a11y_click_events_have_key_events -->
  <div
    class="picture"
    aria-hidden="true"
    onclick={click}
    oncontextmenu={menu}
    onpointerdown={awaitLongPress}
    onpointermove={move}
    onpointerleave={() => {
      hide();
      pointed = undefined;
      selection.hover(undefined);
    }}
  >
    <svg bind:this={svg} {width} {height}>
      <defs>
        <linearGradient id="glass" x1="0" x2="0" y1="0" y2="1">
          <stop offset="0" stop-color="var(--glass-top)" stop-opacity="0.2" />
          <stop offset="0.2" stop-color="var(--glass-top)" />
          <stop offset="0.45" stop-color="var(--glass)" />
          <stop offset="1" stop-color="var(--glass-low)" />
        </linearGradient>
        <pattern
          id="hatch"
          width="7"
          height="7"
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(40)"
        >
          <line x1="0" x2="0" y1="0" y2="7" stroke="var(--lost)" stroke-width="2" opacity="0.25" />
        </pattern>
      </defs>
    </svg>
    <canvas bind:this={dots}></canvas>
    <canvas bind:this={flights}></canvas>
    {#if hint}
      <div class="hint" style:left="{hint.x}px" style:top="{hint.y}px">
        {hint.text}
        <p>{hint.meaning}</p>
      </div>
    {/if}
  </div>
  {#if !isIdle}<Lazy load={() => import('./ClusterTree.svelte')} {onmenu} onzoom={zoomTo} />{/if}
  {#if visited && width > 0}
    {#await import('../visitor-flows/VisitorOverlay.svelte') then { default: VisitorOverlay }}
      {#if visited}<VisitorOverlay drawn={visited} camera={position} />{/if}
    {/await}
  {/if}
  <div class="lens">
    {#if shows('layout')}
      <Button size="tiny" icon="plus" label={i18n.current.zoomIn} onclick={() => zoomBy(1.5)} />
      <Button
        size="tiny"
        icon="minus"
        label={i18n.current.zoomOut}
        onclick={() => zoomBy(1 / 1.5)}
      />
    {/if}
    {#if isZoomed}
      <Button size="tiny" icon="fit" label={i18n.current.zoomFit} onclick={() => showAll()} />
    {/if}
  </div>
</section>

<style>
  .stage {
    position: relative;
    min-height: 0;
    min-width: 0;
    overflow: clip;
    contain: strict;
    background: var(--sea);
    font-size: 11px;
  }
  .picture {
    position: absolute;
    inset: 0;
  }
  svg,
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    display: block;
  }
  svg {
    /* On a layer of its own, a change does not paint the background's gradients again. */
    will-change: transform;
    touch-action: none;
    user-select: none;
    -webkit-user-select: none;
  }
  canvas {
    pointer-events: none;
  }
  canvas:global([hidden]) {
    display: none;
  }
  .hint {
    position: absolute;
    z-index: 1;
    max-width: max(286px, 24em);
    padding: 6px 10px;
    border-radius: var(--radius);
    background: var(--raised);
    border: 1px solid var(--hairline);
    box-shadow: 0 6px 20px var(--shade);
    font: 500 max(12px, 1em) / 1.5 var(--mono);
    white-space: pre-line;
    overflow-wrap: anywhere;
    pointer-events: none;
  }
  .hint p {
    margin: 0;
    font-family: var(--sans);
    font-weight: 400;
    overflow-wrap: normal;
  }
  .lens {
    position: absolute;
    right: 2px;
    bottom: 1px;
    display: flex;
    opacity: 0.75;
  }
  /* The layout keeps this corner free: ZOOM_BUTTONS in machine-boxes.ts. */
  .lens > :global(.button) {
    padding: 0;
  }
  .lens:hover,
  .lens:focus-within {
    opacity: 1;
  }
</style>
