<script lang="ts">
  /** Below nano's text: the list of keys after ^G, the status line, and the two help lines. */
  import { messages } from '../messages.ts';
  import type { Nano } from './nano.ts';
  import { keyOfEntry } from './prompt.ts';

  let { nano }: { nano: () => Nano } = $props();

  const prompt = $derived(nano().status.prompt);

  function showAnswer(field: HTMLInputElement): void {
    const { text, cursor } = nano().status;
    field.value = text;
    field.setSelectionRange(cursor, cursor);
    field.focus();
  }

  /** Takes text that came without keys: from the clipboard, an input method or a phone's keyboard. */
  function readAnswer({ currentTarget: field }: { currentTarget: HTMLInputElement }): void {
    Object.assign(nano().status, { text: field.value, cursor: field.selectionStart ?? 0 });
  }
</script>

{#if nano().isHelpOpen}
  <ul>
    {#each Object.entries(messages.current.nanoKeys) as [keys, text] (keys)}<li>
        <b>{keys}</b>
        {text}
      </li>{/each}
  </ul>
{/if}
<div class="nano-status" class:inverse={prompt} role="status" lang="en">
  {#if prompt}
    {prompt.label}
    {#if prompt.submit}
      <input
        aria-label={prompt.label}
        spellcheck="false"
        autocapitalize="off"
        {@attach showAnswer}
        oninput={readAnswer}
        onclick={readAnswer}
      />
    {/if}
  {:else if nano().status.message}<span class="message inverse">
      [ {nano().status.message} ]
    </span>{/if}
</div>
<div class="entries" lang="en">
  {#each nano().helpEntries as entry (entry)}
    {@const [key, ...words] = entry.split(' ')}
    <button
      onmousedown={(event) => event.preventDefault()}
      onclick={() => nano().press(keyOfEntry(entry))}
    >
      <span class="inverse">{key}</span>
      {words.join(' ')}
    </button>
  {/each}
</div>

<style>
  .inverse {
    background: var(--ink);
    color: var(--screen);
  }
  .nano-status {
    display: flex;
    gap: 1ch;
    min-height: 18px;
    padding: 0 10px;
  }
  .message {
    margin: auto;
  }
  input {
    flex: 1;
    min-width: 8ch;
    padding: 0;
    border: 0;
    outline: 0;
    background: none;
    color: inherit;
    font: inherit;
  }
  .entries {
    display: grid;
    grid: 18px 18px / auto-flow max-content;
    gap: 1px 1ch;
    padding: 2px 10px;
    overflow-x: auto;
    font-size: 12px;
    scrollbar-width: none;
  }
  @media (pointer: coarse) {
    .entries {
      grid-template-rows: 26px 26px;
    }
  }
  button {
    padding: 0;
    font: inherit;
    text-align: left;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(290px, 1fr));
    max-height: 32vh;
    margin: 0;
    padding: 4px 10px;
    overflow: auto;
    border-top: 1px solid var(--hairline);
    font-size: 12px;
    list-style: none;
  }
  b {
    display: inline-block;
    min-width: 8ch;
  }
</style>
