<script lang="ts">
  /** The handle that resizes a pane, by dragging or arrow keys. A double click or Enter resets it. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { settings } from '../../state/settings.svelte.ts';
  import type { SizedPane } from './pane-sizes.ts';
  import { panes } from './panes.svelte.ts';

  let { pane }: { pane: SizedPane } = $props();

  const KEY_STEP = 36;

  const { size, min, max } = $derived(panes.layout.sizes[pane]);
  const isHorizontal = $derived(pane === 'console');
  /** Whether the pane grows (1) or shrinks (-1) when the handle moves right or down. */
  const direction = $derived(pane === 'console' || pane === 'inspector' ? -1 : 1);
  let start = $state.raw<{ at: number; size: number } | undefined>();

  const positionOf = (event: PointerEvent): number =>
    isHorizontal ? event.clientY : event.clientX;

  function resize(pixels: number | undefined): void {
    const whole = isHorizontal ? innerHeight : innerWidth;
    const share = pixels === undefined ? undefined : Math.max(min, Math.min(max, pixels)) / whole;
    settings.paneShares = { ...settings.paneShares, [pane]: share };
  }

  function grab(event: PointerEvent): void {
    if (event.button !== 0) return;
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
    start = { at: positionOf(event), size };
  }

  function press(event: KeyboardEvent): void {
    const [back, on] = isHorizontal ? ['ArrowUp', 'ArrowDown'] : ['ArrowLeft', 'ArrowRight'];
    const step = direction * KEY_STEP;
    const sizes = { [back]: size - step, [on]: size + step, Home: min, End: max, Enter: undefined };
    if (!Object.hasOwn(sizes, event.key)) return;
    event.preventDefault();
    resize(sizes[event.key]);
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<div
  class="divider"
  class:dragged={start}
  data-divider={pane}
  style:grid-area={isHorizontal ? 'chart' : pane}
  role="separator"
  tabindex="0"
  title={i18n.current.dividerHint}
  aria-orientation={isHorizontal ? 'horizontal' : 'vertical'}
  aria-label={i18n.current.resizePane(i18n.current.paneNames[pane])}
  aria-valuenow={size}
  aria-valuemin={min}
  aria-valuemax={max}
  onpointerdown={grab}
  onpointermove={(event) =>
    start && resize(start.size + direction * (positionOf(event) - start.at))}
  onlostpointercapture={() => (start = undefined)}
  ondblclick={() => resize(undefined)}
  onkeydown={press}
></div>

<style>
  .divider {
    position: relative;
    justify-self: end;
    width: 7px;
    margin-inline: -3px;
    outline: 0;
    cursor: col-resize;
    touch-action: none;
    user-select: none;
    z-index: 7;
  }
  [data-divider='inspector'] {
    justify-self: start;
  }
  /* The transparent border makes the handle easier to hit. */
  .divider::after {
    content: '';
    position: absolute;
    top: 50%;
    left: 50%;
    box-sizing: content-box;
    width: 5px;
    height: 36px;
    border: 6px solid transparent;
    border-radius: 9px;
    background: var(--rim) padding-box;
    transform: translate(-50%, -50%);
  }
  [data-divider='console'] {
    place-self: start stretch;
    width: auto;
    height: 7px;
    margin: -1px 0 0;
    cursor: row-resize;
  }
  [data-divider='console']::after {
    top: 2px;
    width: 44px;
    height: 5px;
  }
  .divider:is(:hover, :focus-visible, .dragged) {
    background: color-mix(in srgb, var(--accent) 25%, transparent);
  }
  .divider:is(:hover, :focus-visible, .dragged)::after {
    background-color: var(--accent);
  }
</style>
