<script lang="ts">
  /** The button beside the visitors' chart. */
  import Icon from '../../ui/Icon.svelte';
  import { messages } from './messages.ts';
  import { whatIf } from './what-if.svelte.ts';

  let { hasText }: { hasText: boolean } = $props();
</script>

{#if whatIf.isAvailable && !whatIf.isChanging}
  <button
    class="button"
    aria-haspopup="dialog"
    title={messages.current.intro}
    onclick={() => whatIf.open('moments')}
  >
    <Icon name="branch" /><span class:unseen={!hasText}>{messages.current.whatIf}</span>
  </button>
{/if}

<style>
  .button {
    color: var(--accent);
    font-weight: 600;
  }
</style>
