<script lang="ts">
  /** A diagram's picture or its text form, and the sentences below it. */
  import { translatePhrase } from '../../../lib/picture/phrase.ts';
  import type { Picture } from '../../../lib/picture/picture.ts';
  import { textFormOf } from '../../../lib/picture/text-form.ts';
  import type { DiagramView } from '../../../worker/protocol.ts';
  import { world } from '../../state/world.svelte.ts';
  import Drawing from '../picture/Drawing.svelte';
  import { dictionary } from '../picture/messages.ts';
  import { notesOf } from './notes.ts';
  import Scroller from './Scroller.svelte';

  interface Props {
    view: DiagramView;
    picture: Picture;
    isText: boolean;
    isStale: boolean;
    isReadOnly: boolean;
    onmenu: (key: string, at: { x: number; y: number }) => void;
  }

  let { view, picture, isText, isStale, isReadOnly, onmenu }: Props = $props();

  let focusedLine = $state<string>();

  const title = $derived(translatePhrase(picture.title, dictionary.current));
  const scene = $derived(`${view.kind} ${world.resets}`);

  /** A click beside the objects would end the selection, and with it the diagram. */
  function keepSelection(event: MouseEvent): void {
    if (!(event.target as Element).closest('[data-owner]')) event.stopPropagation();
  }
</script>

{#if isText}
  <Scroller label={title}>
    <ul>
      {#each textFormOf(picture, dictionary.current) as { depth, text }, index (index)}
        <li style:margin-left="{depth}em">{text}</li>
      {/each}
    </ul>
  </Scroller>
{:else}
  <div class="drawing" onclickcapture={keepSelection}>
    <Drawing
      {picture}
      {scene}
      {title}
      {isStale}
      {isReadOnly}
      picks={undefined}
      {onmenu}
      bind:focusedLine
    />
  </div>
{/if}
<div class="notes">
  {#each notesOf(view) as note, index (index)}
    <p>
      {#each note.split('`') as part, at (at)}{#if at % 2}<code>
            {part}
          </code>{:else}{part}{/if}{/each}
    </p>
  {/each}
</div>

<style>
  .drawing {
    display: flex;
    flex: 1;
    min-height: 0;
  }
  ul {
    margin: 0;
    padding: 0.2em 12px 0.5em 2.2em;
    line-height: var(--leading);
    overflow-wrap: anywhere;
  }
  .notes {
    flex: none;
    max-height: 35%;
    overflow: auto;
    text-align: center;
    overflow-wrap: anywhere;
  }
  p {
    margin: 0 12px 0.4em;
  }
</style>
