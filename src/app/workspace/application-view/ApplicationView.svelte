<script lang="ts" module>
  import { SvelteSet } from 'svelte/reactivity';

  // These choices outlast a change of tabs.
  const opened = new SvelteSet<string>();
  const choices = $state({ isText: false, isDetailed: false });
</script>

<script lang="ts">
  /** The application view: objects by namespace, and the references between them. */
  import { onMount, untrack } from 'svelte';
  import { buildGraph, foldedNamespaces } from '../../../scene/application/build-graph.ts';
  import { FONT_SIZE } from '../../../scene/application/glyph.ts';
  import { type ApplicationLayout, layOut } from '../../../scene/application/layout.ts';
  import { outlineOf } from '../../../scene/application/outline.ts';
  import type { Camera } from '../../../scene/canvas.ts';
  import { labelKey } from '../../../scene/highlight.ts';
  import { withVersionColours } from '../../../scene/traffic/version-colours.ts';
  import { can } from '../../route/capabilities.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { download } from '../../ui/download.ts';
  import { withCpuSigns } from '../cluster-view/cpu-signs.svelte.ts';
  import { cued } from '../cluster-view/cued.svelte.ts';
  import { awaitLongPress } from '../cluster-view/long-press.ts';
  import { versionColours } from '../cluster-view/version-colours.svelte.ts';
  import { isSlow } from '../../state/render-loop.ts';
  import { guide } from '../guide.ts';
  import { imageCard, openImageCard } from '../image-card/image-card.svelte.ts';
  import VisitorOverlay from '../visitor-flows/VisitorOverlay.svelte';
  import ApplicationTree from './ApplicationTree.svelte';
  import { exportSvg } from './export-svg.ts';
  import Legend from './Legend.svelte';
  import { messages } from './messages.ts';
  import Picture from './Picture.svelte';
  import Toolbar from './Toolbar.svelte';

  let {
    onmenu,
    isReadOnly = false,
  }: {
    onmenu: (key: string, at: { x: number; y: number }) => void;
    /** Whether it is shown to an audience, without controls. */
    isReadOnly?: boolean;
  } = $props();

  /** Above this number of Pods, the picture is drawn only every `CROWD_MS` real ms, without transitions. */
  const MANY_PODS = 80;
  const CROWD_MS = 250;
  /** The pixels at the end of the picture that hold only its margin. */
  const END_MARGIN = 12;

  let section: HTMLElement;
  let viewport: HTMLElement;
  let size = $state.raw({ width: 0, height: 0, fontSize: FONT_SIZE });
  const inner = $state({ width: 0, height: 0 });
  let scrolled = $state.raw({ x: 0, y: 0 });
  /** The model's version that is drawn. */
  let version = $state(world.version);
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** The number of resets whose picture has been painted. Nothing is animated across a reset. */
  let paintedResets = $state(-1);

  $effect(() => {
    const latest = world.version;
    if (world.model.pods.size <= MANY_PODS) version = latest;
    else
      timer ??= setTimeout(() => {
        timer = undefined;
        version = world.version;
      }, CROWD_MS);
  });

  $effect(() => {
    const { resets } = world;
    let frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(() => (paintedResets = resets));
    });
    return () => cancelAnimationFrame(frame);
  });

  const allowsExtras = $derived(!guide.current.hidesExtras);
  const streams = $derived(world.traffic.streams);

  function objectOf(
    key: string | undefined = '',
  ): { namespace: string; owner?: string } | undefined {
    const { pods, owners, services, cards } = world.model;
    return pods.get(key) ?? owners.get(key) ?? services.get(key) ?? cards.get(key);
  }

  const { graph, folded, canAnimate } = $derived.by(() => {
    void [version, world.resets];
    const model = withVersionColours(withCpuSigns(world.model), versionColours());
    const shown = new Set([
      ...opened,
      ...cued.all.flatMap((key) => objectOf(key)?.namespace ?? []),
    ]);
    return {
      graph: buildGraph(model, {
        diagnoses: guide.current.causes,
        allowsExtras,
        opened: shown,
        streams,
      }),
      folded: foldedNamespaces(model),
      canAnimate: model.pods.size <= MANY_PODS && !isSlow(),
    };
  });
  const isEmpty = $derived(graph.sections.length === 0);
  const rows = $derived(outlineOf(graph, messages.current));
  let previous: ApplicationLayout | undefined;
  const layout = $derived.by(() => {
    if (isEmpty || choices.isText || size.width === 0 || size.height === 0) return undefined;
    previous = layOut(
      graph,
      { ...size, isDetailed: choices.isDetailed, messages: messages.current },
      previous,
    );
    if (previous.fits || can.scroll) return previous;
    // Scrolling in a figure would stop the article's.
    const scale = Math.min(size.width / previous.width, size.height / previous.height);
    return { ...previous, scale, fits: true };
  });
  const isAnimated = $derived(
    canAnimate &&
      paintedResets === world.resets &&
      !settings.isMotionReduced &&
      !world.playback.isSeeking,
  );

  /** The distance to the next part of a picture that is larger than the pane. */
  const nextScroll = $derived.by((): ScrollToOptions | undefined => {
    if (layout === undefined) return undefined;
    const { width, height, scale } = layout;
    if ((height - END_MARGIN) * scale > scrolled.y + size.height) return { top: 0.8 * size.height };
    return (width - END_MARGIN) * scale > scrolled.x + size.width
      ? { left: 0.8 * size.width }
      : undefined;
  });

  /** Returns the picture's place in the viewport, which centres it beside any scrollbars. */
  const cameraOf = ({ width, height, scale }: ApplicationLayout): Camera => ({
    x: Math.max(0, (inner.width - Math.floor(width * scale)) / 2),
    y: Math.max(0, (inner.height - Math.floor(height * scale)) / 2),
    k: scale,
  });

  function measure(): void {
    const fontSize = parseFloat(getComputedStyle(viewport).fontSize) || FONT_SIZE;
    const { width, height } = viewport.getBoundingClientRect();
    size = { width, height, fontSize };
  }

  onMount(() => {
    const observer = new ResizeObserver(measure);
    observer.observe(viewport, { box: 'border-box' });
    measure();
    return () => {
      observer.disconnect();
      clearTimeout(timer);
      point(undefined);
    };
  });

  /** Returns the element of an object, or of its owner if the object is not drawn. */
  function elementOf(key: string | undefined): Element | undefined {
    const owner = objectOf(key)?.owner;
    const attribute = choices.isText ? 'data-row' : 'data-key';
    return [key, owner, objectOf(owner)?.owner].flatMap((each) =>
      each ? (viewport.querySelector(`[${attribute}="${CSS.escape(each)}"]`) ?? []) : [],
    )[0];
  }

  /** Scrolls an object into view. Unlike `scrollIntoView`, it never scrolls a page that embeds this one. */
  function reveal(key: string | undefined): void {
    const box = elementOf(key)?.getBoundingClientRect();
    if (box === undefined) return;
    const { left, top, right, bottom } = viewport.getBoundingClientRect();
    const distance = (start: number, end: number): number =>
      Math.min(start - END_MARGIN, Math.max(0, end + END_MARGIN));
    viewport.scrollBy(
      distance(box.left - left, box.right - right),
      distance(box.top - top, box.bottom - bottom),
    );
  }

  const followed = $derived(
    selection.focused ??
      selection.selected ??
      cued.all[0] ??
      (isReadOnly ? selection.hovered : undefined),
  );
  $effect(() => {
    void [followed, size];
    untrack(() => reveal(followed));
  });

  function keyAt({ target }: Event): string | undefined {
    const { key, row } =
      (target as Element).closest<SVGElement>('[data-key], [data-row]')?.dataset ?? {};
    return key ?? row;
  }

  /** Returns what the arrow of an assumed call or the sign of a stand-in says, and its image. */
  function assumptionOf(
    key: string | undefined,
  ): { text: string; image: string; field?: 'calls' } | undefined {
    const sign = layout?.standIns.find((each) => each.key === key);
    if (sign) return { text: messages.current.standInFor(sign.image), image: sign.image };
    const row = rows.find((each) => each.key === key);
    if (row?.image === undefined) return undefined;
    return { text: `${row.title} · ${row.facts}`, image: row.image, field: 'calls' };
  }

  function select(key: string | undefined): void {
    const assumption = assumptionOf(key);
    if (assumption === undefined) selection.select(objectOf(key) && key);
    else openImageCard(assumption.image, assumption.field);
  }

  /** Ignores a double click's second click: the first opens the inspector, which moves the picture. */
  function click(event: MouseEvent): void {
    if (event.detail <= 1) select(keyAt(event));
  }

  /** The key under this view's pointer. */
  let pointed = $state<string>();
  const pointedAssumption = $derived(assumptionOf(pointed));
  const tooltip = $derived.by(() => {
    if (pointedAssumption)
      return [
        ...pointedAssumption.text.split(' · '),
        imageCard.isAvailable ? messages.current.opensCard : '',
      ]
        .join('\n')
        .trim();
    const row = layout && rows.find(({ key, depth }) => key === pointed && depth > 0);
    return row && [row.title, ...row.facts.split(' · ')].join('\n');
  });

  function point(key: string | undefined): void {
    selection.point(key === undefined ? undefined : { key }, point);
    pointed = key;
  }

  function enter(event: PointerEvent): void {
    if (event.pointerType === 'touch') return;
    const label = (event.target as Element).getAttribute('data-label');
    const key = keyAt(event);
    point(label === null ? objectOf(key) && key : labelKey(label));
    if (assumptionOf(key)) pointed = key;
  }

  function openMenu(key: string | undefined, at?: { x: number; y: number }): void {
    if (key === undefined || objectOf(key) === undefined) return;
    const { x, y } = (elementOf(key) ?? viewport).getBoundingClientRect();
    onmenu(key, at ?? { x: x + 20, y: y + 20 });
  }

  function save(): void {
    const svg = viewport.querySelector('svg');
    const text = rows.map(({ title, facts, problem = '' }) =>
      `${title} ${facts} ${problem}`.trim(),
    );
    if (svg)
      download(
        'application.svg',
        exportSvg(
          svg,
          section.querySelector('.application-legend'),
          messages.current.title,
          text.join('\n'),
        ),
        'image/svg+xml',
      );
  }
</script>

<section
  bind:this={section}
  class="application"
  class:plain-text={choices.isText}
  aria-label={messages.current.title}
>
  <!-- The tree offers the same actions to the keyboard. -->
  <!-- svelte-ignore a11y_no_static_element_interactions, a11y_click_events_have_key_events -->
  <div
    class="viewport"
    class:fits={layout?.fits}
    title={tooltip}
    bind:this={viewport}
    bind:clientWidth={inner.width}
    bind:clientHeight={inner.height}
    onscroll={() => (scrolled = { x: viewport.scrollLeft, y: viewport.scrollTop })}
    onclick={click}
    oncontextmenu={(event) => {
      event.preventDefault();
      openMenu(keyAt(event), { x: event.clientX, y: event.clientY });
    }}
    onpointerdown={awaitLongPress}
    onpointerover={enter}
    onpointerleave={() => point(undefined)}
  >
    {#if !isEmpty}
      {#if layout}<Picture {layout} {isAnimated} pointedArrow={pointedAssumption && pointed} />{/if}
      <ApplicationTree {rows} isVisible={choices.isText} onselect={select} onmenu={openMenu} />
      {#if layout}<VisitorOverlay drawn={layout} camera={cameraOf(layout)} />{/if}
    {:else}
      <p class="empty"><b>{messages.current.empty}</b> {messages.current.emptyHelp}</p>
    {/if}
  </div>
  {#if !isReadOnly}
    <Toolbar
      {folded}
      {opened}
      {isEmpty}
      bind:isText={choices.isText}
      bind:isDetailed={choices.isDetailed}
      onmore={nextScroll &&
        (() =>
          viewport.scrollBy({
            ...nextScroll,
            behavior: settings.isMotionReduced ? 'auto' : 'smooth',
          }))}
      onsave={save}
    >
      {#if layout && pointedAssumption?.field}
        <span class="pointed">{pointedAssumption.text}</span>
      {:else if layout}
        <Legend {layout} />
      {/if}
    </Toolbar>
  {/if}
</section>

<style>
  .application {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    contain: strict;
    background: var(--sea);
    font-size: var(--letter, 11px);
  }
  .plain-text {
    background: var(--paper);
  }
  .viewport {
    position: relative;
    display: flex;
    overflow: auto;
    scrollbar-width: thin;
  }
  /* Moving Pods may be outside the picture, which must not make scrollbars appear. */
  .fits {
    overflow: hidden;
  }
  .pointed {
    width: 100%;
    contain: inline-size;
    overflow: hidden;
    text-align: center;
    text-overflow: ellipsis;
  }
  .empty {
    max-width: 30em;
    margin: auto;
    padding: var(--s4);
    color: var(--quiet);
    font-size: max(var(--type), 1em);
    text-align: center;
  }
  .empty b {
    display: block;
    color: var(--ink);
    font-size: 1.25em;
    font-weight: 600;
  }
</style>
