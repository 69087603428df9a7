<script lang="ts">
  /** The first error in the editor's text, with its fix. */
  import Button from '../../ui/Button.svelte';
  import CodeText from '../../ui/CodeText.svelte';
  import { messages } from './messages.ts';
  import type { Diagnostic } from './monaco.ts';
  import { guide } from '../guide.ts';
  import { editorState } from './editor-state.svelte.ts';

  let {
    slip,
    ongo,
    onfix,
  }: {
    slip: Diagnostic;
    ongo: (slip: Diagnostic) => void;
    /** Undefined if the error has no certain fix. */
    onfix: (() => void) | undefined;
  } = $props();

  $effect(() => {
    if (!guide.current.showsFileErrors) return undefined;
    editorState.problem = {
      line: slip.line,
      text: slip.message,
      go: () => ongo(slip),
      fix: onfix,
    };
    return () => (editorState.problem = undefined);
  });
</script>

{#if !guide.current.showsFileErrors}
  <div class="problem">
    <button class="slip" onclick={() => ongo(slip)}>
      <b>{messages.current.line(slip.line)}</b>
      <CodeText text={slip.message} />
    </button>
    {#if onfix}
      <Button
        variant="strong"
        size="tiny"
        title="Alt+Enter"
        aria-keyshortcuts="Alt+Enter"
        onclick={onfix}
      >
        {messages.current.fix}
      </Button>
    {/if}
  </div>
{/if}

<style>
  .problem {
    display: flex;
    flex: none;
    font-size: var(--type-small);
    align-items: start;
    gap: 8px;
    max-height: min(98px, 20vh);
    padding: 3px 6px 3px 14px;
    overflow: auto;
  }
  .slip {
    flex: 1;
    min-width: 0;
    padding: 3px 0;
    color: var(--failed);
    text-align: left;
    line-height: 18px;
  }
  .slip:hover {
    text-decoration: underline;
  }
  .problem > :global(.button) {
    font-size: inherit;
  }
</style>
