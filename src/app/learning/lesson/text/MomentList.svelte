<script lang="ts">
  /** An explanation whose items have the numbers of the picture's moments. */
  import type { Span } from '../../../../worker/protocol.ts';
  import { shownPicture } from '../../../workspace/picture/shown.svelte.ts';
  import { pointAs } from '../../../workspace/pointing/point-in-text.ts';
  import Button from '../../../ui/Button.svelte';
  import { panes } from '../../../workspace/layout/panes.svelte.ts';
  import { messages } from '../messages.ts';
  import RichText from './RichText.svelte';

  let { items }: { items: readonly (readonly Span[])[] } = $props();

  /** In a small window, the browser or the editor may have the picture's place. */
  const isCovered = $derived(
    panes.hasCloseUp && (panes.main === 'browser' || !panes.isShown('main')),
  );

  /** The numbers of the step's picture. They stay while another picture is open. */
  let numbers = $state.raw<readonly number[]>();
  $effect(() => {
    const { view, name, isStale } = shownPicture.closeUp ?? {};
    if (view && name === undefined && !isStale)
      numbers = view.picture.moments.map(({ number }) => number);
  });
</script>

{#if isCovered}
  <div data-unspoken>
    <Button size="tiny" variant="outlined" icon="magnify" onclick={() => panes.choose('close-up')}>
      {messages.current.showPicture}
    </Button>
  </div>
{/if}
<ol class="moment-list">
  {#each items as spans, index (index)}
    <li
      data-number={numbers?.includes(index + 1) === false ? undefined : index + 1}
      aria-current={shownPicture.playing === index + 1 ? 'step' : undefined}
      {@attach pointAs({ numbers: [index + 1] })}
    >
      <RichText {spans} />
    </li>
  {/each}
</ol>

<style>
  ol {
    display: grid;
    margin: 0 -4px;
    padding: 0;
    line-height: var(--reading, inherit);
    /* With `none`, Safari would not announce a list. */
    list-style: '';
  }
  li {
    padding: 0.15em 4px 0.15em calc(1.9em + 4px);
    border-radius: 6px;
  }
  li[aria-current] {
    background: var(--pointed);
  }
  li::before {
    content: attr(data-number);
    display: inline-block;
    width: 1.5em;
    margin-inline: -2.11em 0.61em;
    border-radius: 50%;
    outline: 1px solid transparent;
    background: var(--accent);
    color: var(--on-accent);
    font-size: 0.9em;
    font-weight: 650;
    line-height: 1.5;
    text-align: center;
  }
  /* The picture does not have its moment. */
  li:not([data-number])::before {
    content: '•';
    background: none;
    color: var(--quiet);
  }
</style>
