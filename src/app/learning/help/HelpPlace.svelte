<script lang="ts">
  /** The place of the help message. Its texts are large, so they load with the first message. */
  import type { Action } from '../../workspace/actions/actions.ts';
  import { currentMessage } from './current-message.svelte.ts';

  let { onact }: { onact: (action: Action) => void } = $props();

  const message = $derived(currentMessage.shown);
  let loaded = $state.raw<typeof import('./Message.svelte')>();
  $effect(() => {
    if (message) void import('./Message.svelte').then((module) => (loaded = module));
  });
</script>

{#if message && loaded}{#key message.id}<loaded.default {message} {onact} />{/key}{/if}
