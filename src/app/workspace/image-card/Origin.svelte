<script lang="ts">
  /** Says whether a value is a guess or the user's, and offers to take the user's back. */
  import type { CardField } from '../../../worker/protocol.ts';
  import Button from '../../ui/Button.svelte';
  import { messages } from './messages.ts';

  interface Props {
    name: string;
    /** Undefined for a guess. */
    setBy: CardField['setBy'];
    isChanged: boolean;
    hasGuess?: boolean;
    /** Undefined if there is nothing to take back. */
    onreset: (() => void) | undefined;
  }

  let { name, setBy, isChanged, hasGuess = true, onreset }: Props = $props();

  const words = $derived(messages.current);
</script>

<div class="origin">
  <span class:set={setBy !== undefined} class:changed={isChanged}>
    {isChanged ? words.unsaved : setBy ? words.setBy[setBy] : words.guess}
  </span>
  {#if onreset}
    <Button
      type="button"
      variant="underlined"
      aria-label={hasGuess ? words.useGuessFor(name) : words.removeCall(name)}
      onclick={onreset}
    >
      {hasGuess ? words.useGuess : words.remove}
    </Button>
  {/if}
</div>

<style>
  .origin {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s2);
    font-size: var(--type-small);
  }
  span {
    padding: 0 6px;
    border: 1px dashed var(--quiet);
    border-radius: 4px;
    color: var(--quiet);
    white-space: nowrap;
  }
  .set {
    border: 1px solid var(--accent);
    color: var(--accent);
  }
  .changed {
    border: 1px solid var(--warning);
    color: var(--warning);
  }
</style>
