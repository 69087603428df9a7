<script lang="ts">
  /** The controls that change what the main pane shows: another form, the browser, or the whole cluster. */
  import { translatePhrase } from '../../../lib/picture/phrase.ts';
  import type { PictureView } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { panes } from '../layout/panes.svelte.ts';
  import { dictionary, messages } from './messages.ts';

  let { isFolded, view }: { isFolded: boolean; view: PictureView | undefined } = $props();

  const words = $derived(messages.current);
  const target = $derived(panes.closeUpTarget);
  const offersBrowser = $derived(
    panes.canShowBrowserBeside && (target !== undefined || panes.hasUsedBrowser),
  );
  const wayText = $derived(isFolded ? words.back : words.wholeCluster);

  /** The switch stays while another form loads, so that it keeps the focus. */
  let offered = $state.raw<PictureView>();
  $effect.pre(() => {
    if (view) offered = view;
  });
</script>

{#if target && !isFolded && offered && offered.forms.length > 1}
  <select
    aria-label={words.form}
    bind:value={() => offered?.form, (form) => panes.chooseForm(form)}
  >
    {#each offered.forms as { name, title } (name)}
      <option value={name}>{translatePhrase(title, dictionary.current)}</option>
    {/each}
  </select>
{/if}
{#if offersBrowser}
  <Button
    size="tiny"
    icon="column"
    label={words.browser}
    aria-pressed={panes.browserWidth > 0}
    onclick={() => panes.toggleBrowser()}
  >
    <span class:optional={target}>{i18n.current.views.browser}</span>
  </Button>
{/if}
<Button
  size="tiny"
  icon={isFolded ? 'magnify' : 'fit'}
  label={wayText}
  onclick={() => panes.choose(isFolded ? 'close-up' : 'nodes')}
>
  <span class:optional={target && !isFolded}>{wayText}</span>
</Button>
{#if target}<Button
    size="tiny"
    icon="close"
    label={words.close}
    onclick={() => panes.closeCloseUp()}
  />{/if}

<style>
  select {
    min-width: 0;
    height: 24px;
    padding-inline: var(--s1);
    border: 1px solid var(--rim);
    border-radius: 7px;
    background: var(--paper);
  }
  @container close-up (width < 600px) {
    .optional,
    :global(.other-picks ~ .button) span {
      display: none;
    }
  }
</style>
