<script lang="ts">
  /** Lets the learner choose the folders to copy from a large repository. */
  import { SvelteSet } from 'svelte/reactivity';
  import { fitsImport } from '../../../lib/file-import.ts';
  import type { Chapter } from '../../../lib/import/select-files.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { homeFileMessages } from './messages.ts';

  interface Props {
    chapters: readonly Chapter[];
    onchoose: (names: readonly string[]) => void;
    onclose: () => void;
  }

  let { chapters, onchoose, onclose }: Props = $props();

  const MAX_ROWS = 300;
  const MAX_ROWS_WITHOUT_FILTER = 25;

  const words = $derived(homeFileMessages.current);
  const chosen = new SvelteSet<Chapter>();
  let filter = $state('');
  let dialog: Dialog;

  const matching = $derived(
    chapters.filter(({ name }) => name.toLowerCase().includes(filter.trim().toLowerCase())),
  );
  const total = $derived({
    count: [...chosen].reduce((sum, { count }) => sum + count, 0),
    bytes: [...chosen].reduce((sum, { bytes }) => sum + bytes, 0),
  });
  const isTooMuch = $derived(!fitsImport(total));

  const labelOf = ({ name }: Chapter): string =>
    /(^|\/)\.$/.test(name) ? words.looseFiles(name.slice(0, -2)) : name;

  function copy(): void {
    dialog.close();
    onchoose([...chosen].map(({ name }) => name));
  }
</script>

<Dialog title={words.chooseChapters} width={560} bind:this={dialog} {onclose}>
  <p>{words.aboutChapters}</p>
  {#if chapters.length > MAX_ROWS_WITHOUT_FILTER}
    <input type="search" aria-label={words.filter} placeholder={words.filter} bind:value={filter} />
  {/if}
  <div role="group" aria-label={words.chooseChapters}>
    {#each matching.slice(0, MAX_ROWS) as chapter (chapter.name)}
      <label>
        <input
          type="checkbox"
          checked={chosen.has(chapter)}
          disabled={!fitsImport(chapter)}
          onchange={() => chosen.delete(chapter) || chosen.add(chapter)}
        />
        <span>{labelOf(chapter)}</span>
        <small>{words.amount(chapter)}{fitsImport(chapter) ? '' : words.overLimit}</small>
      </label>
    {:else}
      <p>{words.noMatch}</p>
    {/each}
  </div>
  {#if matching.length > MAX_ROWS}<p>{words.moreChapters(matching.length - MAX_ROWS)}</p>{/if}
  {#snippet footer()}
    <span role="status" class:over={isTooMuch}>
      {words.chosen(total)}{isTooMuch ? words.overLimit : ''}
    </span>
    <Button size="medium" onclick={() => dialog.close()}>{i18n.current.cancel}</Button>
    <Button variant="strong" size="medium" disabled={chosen.size === 0 || isTooMuch} onclick={copy}>
      {words.copy}
    </Button>
  {/snippet}
</Dialog>

<style>
  p {
    margin: 0 0 var(--s3);
  }
  [type='search'] {
    box-sizing: border-box;
    width: 100%;
    margin-bottom: var(--s2);
    padding: 6px var(--s2);
    border: 1px solid var(--hairline);
    border-radius: 8px;
    background: var(--paper);
    color: inherit;
    font: inherit;
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 34px;
    border-top: 1px solid var(--hairline);
  }
  [type='checkbox'] {
    flex: none;
    accent-color: var(--accent);
  }
  span {
    flex: 1;
    overflow-wrap: anywhere;
  }
  small {
    max-width: 45%;
    color: var(--quiet);
    font-size: var(--type-small);
    text-align: end;
  }
  .over {
    color: var(--failed);
  }
</style>
