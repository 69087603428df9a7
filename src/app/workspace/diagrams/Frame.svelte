<script lang="ts">
  /**
   * The frame of a diagram: one row of controls, and the drawing or its text form. It fills its box.
   * A legend is only as high as its content.
   */
  import type { DiagramView } from '../../../worker/protocol.ts';
  import LoadingNote from '../../ui/LoadingNote.svelte';
  import Button from '../../ui/Button.svelte';
  import { choices } from './choices.svelte.ts';
  import './diagram.css';
  import { fitDrawing } from './fit.ts';
  import { diagrams } from './index.ts';
  import { messages } from './messages.ts';
  import Scroller from './Scroller.svelte';

  let {
    view,
    option,
    isStale = false,
    isReadOnly = false,
  }: {
    view: DiagramView;
    option: string | undefined;
    isStale?: boolean;
    /** An audience's frame has no controls. */
    isReadOnly?: boolean;
  } = $props();

  let width = $state(0);
  let height = $state(0);
  let body: HTMLElement;
  let scroller = $state<Scroller | undefined>();
  let drawing = $state<HTMLElement | undefined>();

  const definition = $derived(diagrams[view.kind]);
  const words = $derived(definition.messages.current);
  const offered = $derived(
    Object.entries(words.options?.names ?? {}).filter(
      ([key]) => view.data !== undefined && words.options?.isOffered?.(view.data, key) !== false,
    ),
  );
  const chosen = $derived(offered.some(([key]) => key === option) ? option : undefined);
  const isText = $derived(choices.isText && !isReadOnly);

  function fit(): void {
    scroller?.keepPosition(() => drawing && fitDrawing(drawing, body, !isReadOnly));
  }

  $effect(() => {
    void [view, chosen, words, width, height];
    fit();
  });
  $effect(() => {
    document.fonts.addEventListener('loadingdone', fit);
    return () => document.fonts.removeEventListener('loadingdone', fit);
  });
</script>

<section
  class="diagram"
  class:legend-only={definition.isLegend}
  data-diagram={view.kind}
  aria-label={messages.current.diagram(words.title)}
>
  <header>
    {#if view.kinds.length > 1 && !isReadOnly}
      <div class="switch" role="group" aria-label={messages.current.choose}>
        {#each view.kinds as kind (kind)}
          <Button aria-pressed={kind === view.kind} onclick={() => (choices.preferred = kind)}>
            {diagrams[kind].messages.current.title}
          </Button>
        {/each}
      </div>
    {:else}<h2 class:unseen={definition.isLegend}>{words.title}</h2>{/if}
    {#if words.options && offered.length > 0 && (!isReadOnly || chosen)}
      <div class="options" role="group" aria-label={words.options.label}>
        <span class="quiet">{words.options.label}</span>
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
  <div
    class="body"
    aria-busy={isStale}
    bind:this={body}
    bind:offsetWidth={width}
    bind:offsetHeight={height}
  >
    {#if isStale}<LoadingNote />{/if}
    {#key view.kind}
      <Scroller bind:this={scroller} label={words.title}>
        {#if view.data === undefined}
          <p class="empty">{words.empty}</p>
        {:else if definition.isInteractive}
          <div class="interactive">
            <definition.Drawing
              data={view.data}
              now={view.now}
              frame={{ isText, isReadOnly, maxHeight: height - 1 }}
            />
          </div>
        {:else}
          {#if definition.isLegend}
            <div class="strip" aria-hidden="true" hidden={isText}>
              <definition.Drawing data={view.data} now={view.now} />
            </div>
          {:else if !isText}
            <div class="drawing" aria-hidden="true" bind:this={drawing}>
              <definition.Drawing data={view.data} now={view.now} option={chosen} />
            </div>
          {/if}
          <ul class="text-form" class:unseen={!isText}>
            {#each definition.describe(view.data, view.now, chosen) as line, i (i)}<li>
                {line}
              </li>{/each}
          </ul>
        {/if}
      </Scroller>
    {/key}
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
  }
  .diagram:not(.legend-only) {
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
  }
  .body {
    display: flex;
    flex: 1;
    min-width: 0;
    min-height: 0;
  }
  .drawing {
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
    justify-content: center;
    padding: 0.1em 12px 0.5em;
    overflow-wrap: break-word;
    container-type: inline-size;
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
  .text-form:not(.unseen) {
    margin: 0;
    padding: 0.2em 12px 0.5em 2.2em;
    line-height: var(--leading);
    overflow-wrap: anywhere;
  }
  .legend-only {
    --small: 1em;
    flex-direction: row-reverse;
    border-top: 1px solid var(--hairline);
    font-size: var(--letter, 12px);
  }
  .legend-only header {
    flex-wrap: nowrap;
    max-width: 36%;
  }
  .legend-only .body {
    min-height: 4em;
    max-height: 7.4em;
  }
  .strip {
    margin-block: auto;
    padding: 2px 0 2px 12px;
  }
</style>
