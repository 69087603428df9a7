<script lang="ts">
  /** A button that opens an address in the laptop's browser. */
  import { lifecycle } from '../../../state/lifecycle.svelte.ts';
  import type { Action } from '../../../workspace/actions/actions.ts';
  import './action.css';
  import type { ButtonState } from '../text/Blocks.svelte';
  import { lesson } from '../lesson.svelte.ts';
  import { messages } from '../messages.ts';

  let {
    address,
    look,
    onact,
  }: { address: string; look: ButtonState; onact: (action: Action) => void } = $props();

  const url = $derived(lesson.fillNames(address));
  const isOff = $derived(look === 'waiting' || lifecycle.isInPast || lesson.isMissing(address));
</script>

<button
  class="visit lesson-button"
  class:preview={look === 'waiting'}
  disabled={isOff}
  onclick={() => onact({ id: 'lesson', text: url, visit: url })}
>
  <code>{url}</code>
  {#if look !== 'waiting'}<span class="do" data-unspoken>{messages.current.visit}</span>{/if}
</button>
