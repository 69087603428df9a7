<script lang="ts">
  /** The frame of a note below a terminal. */
  import type { Snippet } from 'svelte';
  import Button from '../../ui/Button.svelte';

  interface Props {
    /** Whether it is information rather than a warning. */
    isNeutral?: boolean | undefined;
    closeLabel: string;
    onclose: (event: MouseEvent) => void;
    children: Snippet;
  }

  let { isNeutral, closeLabel, onclose, children }: Props = $props();
</script>

<div class="command-note" class:neutral={isNeutral}>
  <div class="body">{@render children()}</div>
  <Button
    class="close"
    icon="close"
    aria-label={closeLabel}
    onmousedown={(event) => event.preventDefault()}
    onclick={onclose}
  />
</div>

<style>
  .command-note {
    display: flex;
    align-items: start;
    padding: 3px 2px 3px 9px;
    border-left: 3px solid var(--warning);
    background: color-mix(in srgb, var(--warning) 10%, var(--paper));
    line-height: 1.4;
    font-variant-ligatures: none;
  }
  .neutral {
    border-color: var(--rim);
    background: var(--raised);
  }
  .body {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-items: center;
    align-self: center;
    gap: 3px 10px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .command-note > :global(.close) {
    position: sticky;
    top: 3px;
    flex: none;
    padding: 0;
  }
</style>
