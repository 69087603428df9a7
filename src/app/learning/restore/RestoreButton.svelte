<script lang="ts">
  /** Offers a working cluster: below a step's buttons, or among them on a phone. */
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { messages } from './messages.ts';
  import { restore } from './restore.svelte.ts';
</script>

<button disabled={lifecycle.isInPast || lesson.isPreparing} onclick={() => void restore.ask()}>
  {messages.current.title}
</button>

<style>
  button {
    flex: none;
    min-height: 24px;
    padding: 0 8px 3px;
    color: var(--quiet);
    font-size: var(--type-small);
    line-height: 1.2;
    text-decoration: underline;
    text-underline-offset: 3px;
    outline-offset: -2px;
  }
  :global(.foot) > button {
    width: 122px;
    padding: 0 2px;
    text-underline-offset: 1px;
  }
  button:hover:enabled {
    color: var(--accent);
  }
  button:disabled {
    opacity: 0.5;
  }
</style>
