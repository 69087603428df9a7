<script lang="ts">
  /** A button that opens a card of `.item` buttons and checkboxes. Choosing a button closes it. */
  import { type ComponentProps, type Snippet, tick } from 'svelte';
  import Button from './Button.svelte';
  import Floating from './Floating.svelte';
  import { moveFocus, rememberFocus } from './focus.ts';
  import Icon from './Icon.svelte';

  let {
    label,
    icon,
    text,
    isMarked = false,
    side = 'above',
    onopen,
    children,
    ...look
  }: Pick<ComponentProps<typeof Button>, 'variant' | 'class'> & {
    label: string;
    icon?: ComponentProps<typeof Icon>['name'];
    text?: string;
    isMarked?: boolean;
    side?: 'above' | 'below';
    onopen?: () => void;
    children: Snippet;
  } = $props();

  const ITEMS = ':is(button, input):enabled';

  const id = $props.id();
  let button = $state<HTMLElement>();
  let isOpen = $state(false);

  async function toggle(): Promise<void> {
    isOpen = !isOpen;
    if (!isOpen) return;
    // Safari does not focus a button that is clicked.
    button?.focus();
    onopen?.();
    await tick();
    const card = document.getElementById(id);
    (
      card?.querySelector<HTMLElement>('[data-focus]') ?? card?.querySelector<HTMLElement>(ITEMS)
    )?.focus();
  }
</script>

<Button
  {...look}
  class={[look.class, { marked: isMarked }]}
  {icon}
  {label}
  aria-haspopup="true"
  aria-expanded={isOpen}
  bind:element={button}
  onclick={toggle}
>
  {#if text !== undefined}{text}<Icon name="down" />{/if}
</Button>
{#if isOpen && button}
  <Floating
    {id}
    tabindex={-1}
    anchor={button}
    placement={side === 'above' ? 'top-end' : 'bottom-start'}
    ondismiss={() => (isOpen = false)}
    onclick={({ target }) => (isOpen = (target as Element).closest('button.item') === null)}
    onkeydown={(event) =>
      event.target instanceof HTMLSelectElement || moveFocus(event, ITEMS, 'column')}
    {@attach rememberFocus}
  >
    {@render children()}
  </Floating>
{/if}

<style>
  :global(.button.marked) {
    color: var(--accent);
  }
</style>
