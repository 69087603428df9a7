<script lang="ts">
  /** A search field. `/` focuses it; Escape empties it before it closes the catalogue. */
  import Button from '../../ui/Button.svelte';
  import { isInputMethodKey } from '../../workspace/layout/shortcuts.ts';
  import CatalogueIcon from './CatalogueIcon.svelte';
  import { messages } from './messages.ts';

  interface Props {
    value: string;
    label: string;
    placeholder: string;
    /** Returns the first result, which ArrowDown and Enter move to. */
    firstResult?: () => HTMLElement | null;
  }

  let { value = $bindable(), label, placeholder, firstResult }: Props = $props();
  let input: HTMLInputElement;
  /** While an input method composes, the field holds pinyin, which is not searched. */
  let typed = $derived(value);

  function clear(): void {
    value = typed = '';
    input.focus();
  }

  function press(event: KeyboardEvent): void {
    if (isInputMethodKey(event) || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === '/' && event.target !== input) input.focus();
    else if (event.key === 'Escape' && event.target === input && value !== '') clear();
    else if (['ArrowDown', 'Enter'].includes(event.key) && event.target === input)
      firstResult?.()?.focus();
    else return;
    event.preventDefault();
  }
</script>

<svelte:document onkeydown={press} />

<div class="field" role="search">
  <CatalogueIcon name="search" />
  <input
    type="search"
    aria-label={label}
    aria-keyshortcuts="/"
    {placeholder}
    maxlength="200"
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    bind:this={input}
    bind:value={typed}
    oninput={(event) => {
      if (!(event instanceof InputEvent && event.isComposing)) value = input.value;
    }}
    oncompositionend={() => (value = input.value)}
  />
  {#if typed === ''}<kbd aria-hidden="true">/</kbd>
  {:else}
    <Button icon="close" aria-label={messages.current.clearSearch} onclick={clear} />
  {/if}
</div>

<style>
  .field {
    --icon: 17px;
    display: flex;
    align-items: center;
    gap: 10px;
    height: 46px;
    padding: 0 10px 0 14px;
    border: 1px solid var(--rim);
    border-radius: 12px;
    background: var(--raised);
    color: var(--quiet);
  }
  .field:focus-within {
    border-color: var(--accent);
    outline: 1px solid var(--accent);
  }
  input {
    flex: 1;
    min-width: 0;
    height: 100%;
    padding: 0;
    border: 0;
    outline: none;
    appearance: none;
    background: none;
    color: var(--ink);
    /* Below 16px, Safari on a phone zooms in on the field. */
    font-size: 16px;
  }
  input::placeholder {
    color: var(--quiet);
  }
  input::-webkit-search-cancel-button {
    display: none;
  }
  kbd {
    padding: 0 7px;
    border: 1px solid var(--hairline);
    border-radius: 6px;
    font-size: var(--type-small);
    line-height: 22px;
  }
  @media (hover: none) {
    kbd {
      display: none;
    }
  }
</style>
