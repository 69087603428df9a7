<script lang="ts">
  /** A button that opens a popover. Escape or a click elsewhere closes it. */
  import { type ComponentProps, type Snippet, tick } from 'svelte';
  import Button from './Button.svelte';
  import Icon from './Icon.svelte';

  let {
    label,
    icon,
    text,
    isMarked = false,
    side = 'above',
    onopen,
    children,
  }: {
    label: string;
    icon?: ComponentProps<typeof Icon>['name'];
    text?: string;
    isMarked?: boolean;
    side?: 'above' | 'below';
    onopen?: () => void;
    children: Snippet;
  } = $props();

  const id = $props.id();
  let button: HTMLButtonElement;
  let sheet: HTMLElement;
  let isOpen = $state(false);

  /** Native popovers need Chrome 114, Safari 17 or Firefox 125. Older browsers use a fallback. */
  const isNative = 'popover' in HTMLElement.prototype;

  function place(): void {
    onopen?.();
    const rect = button.getBoundingClientRect();
    const box = sheet.getBoundingClientRect();
    const left = Math.min(innerWidth - box.width - 8, Math.max(8, rect.right - box.width));
    const isLeftBound = side === 'below' && rect.left + box.width < innerWidth;
    sheet.style.left = `${isLeftBound ? rect.left : left}px`;
    const below = Math.min(rect.bottom + 6, innerHeight - box.height - 8);
    sheet.style.top = `${side === 'above' ? rect.top - box.height - 6 : below}px`;
    sheet.querySelector<HTMLElement>('button, input, a')?.focus();
  }

  function follow(event: ToggleEvent): void {
    isOpen = event.newState === 'open';
    if (isOpen) place();
  }

  async function toggle(): Promise<void> {
    isOpen = !isOpen;
    await tick();
    if (isOpen) place();
  }

  function close(): void {
    if (isNative) sheet.hidePopover();
    else isOpen = false;
  }

  function pick(event: MouseEvent): void {
    if ((event.target as Element).closest('button.item') !== null) close();
  }

  function closeOutside({ target }: Event): void {
    if (!sheet.contains(target as Node) && !button.contains(target as Node)) close();
  }

  function closeOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    close();
    button.focus();
  }

  $effect(() => {
    if (isNative || !isOpen) return undefined;
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    addEventListener('pointerdown', closeOutside, options);
    addEventListener('keydown', closeOnEscape, options);
    return () => listening.abort();
  });
</script>

<Button
  class={{ marked: isMarked }}
  bind:element={button}
  popovertarget={isNative ? id : undefined}
  onclick={isNative ? undefined : toggle}
  aria-haspopup="true"
  aria-expanded={isOpen}
  {label}
>
  {#if text !== undefined}{text}<Icon name="down" />{:else if icon !== undefined}<Icon
      name={icon}
    />{/if}
</Button>
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<div
  class="sheet"
  popover={isNative ? 'auto' : undefined}
  data-popover={isNative ? undefined : 'auto'}
  hidden={!isNative && !isOpen}
  {id}
  bind:this={sheet}
  ontoggle={follow}
  onclick={pick}
>
  {@render children()}
</div>

<style>
  :global(.button.marked) {
    color: var(--accent);
  }
  .sheet {
    position: fixed;
    z-index: 40;
    inset: auto;
    margin: 0;
    min-width: 210px;
    max-width: min(440px, calc(100vw - 16px));
    max-height: calc(100dvh - 56px);
    overflow: auto;
    padding: 6px;
    border: 1px solid var(--hairline);
    border-radius: 11px;
    background: var(--raised);
    color: var(--ink);
    box-shadow: 0 12px 36px var(--shade);
    font-size: var(--type);
  }
  .sheet :global(h3) {
    margin: 4px 8px 6px;
    font-size: var(--type-small);
    font-weight: 500;
    color: var(--quiet);
  }
  .sheet :global(.item) {
    display: flex;
    align-items: center;
    gap: var(--s2);
    width: 100%;
    min-height: 30px;
    padding: 4px 8px;
    border-radius: 7px;
    text-align: left;
    cursor: pointer;
  }
  .sheet :global(.item:hover),
  .sheet :global(.item:focus-visible) {
    background: color-mix(in srgb, var(--ink) 8%, transparent);
  }
  .sheet :global(.item small) {
    flex: none;
    margin-left: auto;
    color: var(--quiet);
  }
  .sheet :global(.item code) {
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .sheet :global(.item[aria-current='true']) {
    color: var(--accent);
  }
  .sheet :global(hr) {
    border: 0;
    border-top: 1px solid var(--hairline);
    margin: 6px 0;
  }
  .sheet :global(input[type='checkbox']) {
    accent-color: var(--accent);
    width: 15px;
    height: 15px;
    margin: 0;
  }
</style>
