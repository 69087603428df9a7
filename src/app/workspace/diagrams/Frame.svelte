<script lang="ts">
  /** The frame of a diagram: one row of controls, and its picture or statechart. It fills its box. */
  import { translatePhrase } from '../../../lib/picture/phrase.ts';
  import type { DiagramView } from '../../../worker/protocol.ts';
  import Button from '../../ui/Button.svelte';
  import Lazy from '../../ui/Lazy.svelte';
  import LoadingNote from '../../ui/LoadingNote.svelte';
  import { dictionary } from '../picture/messages.ts';
  import { choices } from './choices.svelte.ts';
  import DiagramPicture from './DiagramPicture.svelte';
  import { messages } from './messages.ts';
  import Scroller from './Scroller.svelte';
  import { emptyTextOf, titleOf } from './words.ts';

  interface Props {
    view: DiagramView;
    option: string | undefined;
    isStale?: boolean;
    /** An audience's frame has no controls. */
    isReadOnly?: boolean;
    onmenu?: (key: string, at: { x: number; y: number }) => void;
  }

  let {
    view,
    option,
    isStale = false,
    isReadOnly = false,
    onmenu = () => undefined,
  }: Props = $props();

  let height = $state(0);

  const title = $derived(titleOf(view.kind));
  const offered = $derived(view.options?.names ?? []);
  const chosen = $derived(offered.some(([key]) => key === option) ? option : undefined);
  const isText = $derived(choices.isText && !isReadOnly);
</script>

<section class="diagram" data-diagram={view.kind} aria-label={messages.current.diagram(title)}>
  <header>
    {#if view.kinds.length > 1 && !isReadOnly}
      <div class="switch" role="group" aria-label={messages.current.choose}>
        {#each view.kinds as kind (kind)}
          <Button aria-pressed={kind === view.kind} onclick={() => (choices.preferred = kind)}>
            {titleOf(kind)}
          </Button>
        {/each}
      </div>
    {:else}<h2>{title}</h2>{/if}
    {#if view.options && offered.length > 0 && (!isReadOnly || chosen)}
      {@const label = translatePhrase(view.options.label, dictionary.current)}
      <div class="options" role="group" aria-label={label}>
        <span>{label}</span>
        {#each offered as [key, name] (key)}
          <Button
            aria-pressed={key === chosen}
            onclick={() => (choices.option = key === chosen ? undefined : key)}
          >
            {name}
          </Button>
        {/each}
      </div>
    {/if}
    {#if !isReadOnly}
      <Button
        icon="text"
        aria-pressed={isText}
        label={messages.current.asText}
        onclick={() => (choices.isText = !isText)}
      />
    {/if}
  </header>
  <div class="body" class:has-picture={view.picture} aria-busy={isStale} bind:offsetHeight={height}>
    {#if isStale}<LoadingNote />{/if}
    {#if view.picture}
      <DiagramPicture {view} picture={view.picture} {isText} {isStale} {isReadOnly} {onmenu} />
    {:else}
      <Scroller label={title}>
        {#if view.data}
          <div class="interactive">
            <Lazy
              load={() => import('../statecharts/Statechart.svelte')}
              data={view.data}
              selected={undefined}
              {isText}
              {isReadOnly}
              maxHeight={height - 1}
            />
          </div>
        {:else}<p class="empty">{emptyTextOf(view.kind)}</p>{/if}
      </Scroller>
    {/if}
  </div>
</section>

<style>
  .diagram {
    position: relative;
    display: flex;
    flex-direction: column;
    min-width: 0;
    background: var(--paper);
    font-size: var(--letter, 13px);
    line-height: 1.3;
    height: 100%;
    contain: size;
  }
  header,
  .switch,
  .options {
    display: flex;
    align-items: center;
    gap: 0 2px;
  }
  header {
    flex: none;
    flex-wrap: wrap;
    justify-content: flex-end;
    padding: 2px 4px;
  }
  :is(.switch, .options, header) > :global(.button) {
    height: 2em;
    padding: 0 0.5em;
    font-size: 1em;
  }
  :is(.switch, .options, header) > :global(.button[aria-pressed='true']) {
    font-weight: 600;
  }
  h2 {
    margin: 0 auto 0 0.6em;
    font-size: 1em;
    font-weight: 600;
    line-height: 2;
  }
  .switch {
    flex-wrap: wrap;
    margin-right: auto;
  }
  .options span {
    margin-right: 0.2em;
    color: var(--quiet);
  }
  /* A second row of controls would take a phone's room for the picture. */
  @media (--phone) {
    .options span {
      display: none;
    }
  }
  .body {
    display: flex;
    flex: 1;
    min-width: 0;
    min-height: 0;
  }
  .has-picture {
    flex-direction: column;
  }
  .interactive {
    padding: 0 8px;
  }
  .empty {
    max-width: 44em;
    margin: auto;
    padding: 0.5em 12px;
    color: var(--quiet);
    line-height: var(--leading);
    text-align: center;
  }
</style>
