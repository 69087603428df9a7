<script lang="ts">
  /** The button beside the visitors' chart. */
  import Button from '../../ui/Button.svelte';
  import { messages } from './messages.ts';
  import { whatIf } from './what-if.svelte.ts';

  let { hasText }: { hasText: boolean } = $props();
</script>

{#if whatIf.isAvailable && !whatIf.isChanging}
  <Button
    class="what-if-button"
    icon="branch"
    aria-haspopup="dialog"
    title={messages.current.intro}
    onclick={() => whatIf.open('moments')}
  >
    <span class:unseen={!hasText}>{messages.current.whatIf}</span>
  </Button>
{/if}

<style>
  :global(.button.what-if-button) {
    color: var(--accent);
    font-weight: 600;
  }
</style>
