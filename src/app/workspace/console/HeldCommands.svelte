<script lang="ts">
  /** Says that commands wait for the session, or lists those that did not run. It takes no row. */
  import type { Input } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { heldInputs } from '../../state/sessions/held-inputs.svelte.ts';
  import { messages } from './messages.ts';

  const commandsIn = (inputs: readonly Input[]): string[] =>
    inputs.flatMap((each) => (each.type === 'line' && each.text.trim() ? [each.text] : []));
  const count = $derived(commandsIn(heldInputs.inputs).length);
  const dropped = $derived(commandsIn(heldInputs.dropped));
</script>

{#if count > 0}
  <div class="held">{messages.current.held(count)}</div>
{:else if dropped.length > 0}
  <div class="held">
    {messages.current.dropped}
    <Button onclick={() => (heldInputs.dropped = [])}>{i18n.current.close}</Button>
    <pre>{dropped.join('\n')}</pre>
  </div>
{/if}

<style>
  .held {
    position: absolute;
    top: 4px;
    right: 16px;
    max-width: calc(100% - 28px);
    max-height: 60%;
    padding: 3px 10px;
    overflow: auto;
    border: 1px solid var(--hairline);
    border-left: 3px solid var(--warning);
    background: var(--raised);
    font-size: var(--type-small);
    z-index: 12;
  }
  pre {
    margin: 0;
    font-family: var(--mono);
    white-space: pre-wrap;
    user-select: text;
  }
</style>
