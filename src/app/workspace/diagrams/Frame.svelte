<script lang="ts">
  /**
   * The frame of a diagram: its title or switch, the drawing, and the text form. It takes the left
   * part of the cluster view's area, or the lower part if that area is narrow.
   */
  import type { DiagramView } from '../../../worker/protocol.ts';
  import Icon from '../../ui/Icon.svelte';
  import { choices } from './choices.svelte.ts';
  import './diagram.css';
  import { diagrams } from './index.ts';
  import { messages } from './messages.ts';
  import { BELOW_HEIGHT, BESIDE_WIDTH } from './room.ts';

  let {
    view,
    option,
    covered = 0,
    onclose,
  }: {
    view: DiagramView;
    option: string | undefined;
    covered?: number;
    /** Without it, the frame has no controls. */
    onclose?: () => void;
  } = $props();

  let width = $state(0);
  let height = $state(0);
  let contentHeight = $state(0);
  let drawingHeight = $state(0);
  let closer = $state<HTMLElement | undefined>();

  const definition = $derived(diagrams[view.kind]);
  const words = $derived(definition.messages.current);
  const offered = $derived(
    Object.entries(words.options?.names ?? {}).filter(
      ([key]) => view.data !== undefined && words.options?.isOffered?.(view.data, key) !== false,
    ),
  );
  const chosen = $derived(offered.some(([key]) => key === option) ? option : undefined);
  const isText = $derived(choices.isText && onclose !== undefined);
  /** In a low area, the user has opened it to see it instead of the cluster. */
  const share = $derived(height >= BELOW_HEIGHT || definition.isLegend ? 0.5 : 0.82);
  /** An audience cannot scroll, so a tall drawing shrinks. */
  const scale = $derived(onclose ? 1 : Math.min(1, (0.96 * contentHeight) / (drawingHeight || 1)));

  export const focus = (): void => closer?.focus();
</script>

<div class="ruler" bind:clientWidth={width} bind:clientHeight={height}></div>
{#if width > 0}
  <section
    class="diagram"
    class:legend-only={definition.isLegend}
    class:interactive={definition.isInteractive}
    class:below={width - covered < BESIDE_WIDTH}
    style:--room="{width - covered}px"
    style:--height="{share * height}px"
    data-diagram={view.kind}
    aria-label={messages.current.diagram(words.title)}
  >
    <header>
      {#if view.kinds.length > 1 && onclose}
        <div class="switch" role="group" aria-label={messages.current.choose}>
          {#each view.kinds as kind (kind)}
            <button
              class="button"
              aria-pressed={kind === view.kind}
              onclick={() => (choices.preferred = kind)}
            >
              {diagrams[kind].messages.current.title}
            </button>
          {/each}
        </div>
      {:else}<h2>{words.title}</h2>{/if}
      {#if onclose}
        <button
          class="button"
          aria-pressed={isText}
          aria-label={messages.current.asText}
          title={messages.current.asText}
          onclick={() => (choices.isText = !isText)}
        >
          <Icon name="text" />
        </button>
        <button
          class="button"
          aria-label={messages.current.close}
          title={messages.current.close}
          bind:this={closer}
          onclick={onclose}
        >
          <Icon name="close" />
        </button>
      {/if}
    </header>
    <!-- It can scroll, so the keyboard must reach it. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div
      class="content"
      class:fitted={scale < 1}
      bind:clientHeight={contentHeight}
      tabindex="0"
      role="group"
      aria-label={words.title}
    >
      {#if view.data === undefined}
        <p class="empty">{words.empty}</p>
      {:else if definition.isInteractive}
        <definition.Drawing
          data={view.data}
          now={view.now}
          frame={{ isText, isReadOnly: !onclose, maxHeight: Math.max(340, contentHeight - 16) }}
        />
      {:else}
        {#if !isText}
          <div
            class="drawing"
            aria-hidden="true"
            style:scale={scale < 1 ? scale : undefined}
            bind:offsetHeight={drawingHeight}
          >
            <definition.Drawing data={view.data} now={view.now} option={chosen} />
          </div>
        {/if}
        <ul class="text-form" class:unseen={!isText}>
          {#each definition.describe(view.data, view.now, chosen) as line, i (i)}<li>
              {line}
            </li>{/each}
        </ul>
      {/if}
    </div>
    {#if words.options && offered.length > 0 && (onclose || chosen)}
      <footer role="group" aria-label={words.options.label}>
        <span class="quiet">{words.options.label}</span>
        {#each offered as [key, name] (key)}
          <button
            class="button"
            aria-pressed={key === chosen}
            onclick={() => (choices.option = key === chosen ? undefined : key)}
          >
            {name}
          </button>
        {/each}
      </footer>
    {/if}
  </section>
{/if}

<style>
  .ruler {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
  .diagram {
    grid-area: beside;
    display: flex;
    flex-direction: column;
    width: clamp(min(290px, var(--room)), 0.44 * var(--room), 36em);
    min-height: 0;
    border-right: 1px solid var(--hairline);
    background: var(--paper);
    font-size: var(--letter, 13px);
    line-height: 1.35;
  }
  .interactive {
    width: clamp(min(350px, var(--room)), 0.58 * var(--room), 52em);
  }
  .legend-only {
    width: min(21em, 0.44 * var(--room));
  }
  .below {
    grid-area: below;
    width: var(--room);
    height: var(--height);
    border-top: 1px solid var(--hairline);
    border-right: 0;
  }
  .legend-only.below {
    max-height: 16dvh;
  }
  header,
  footer {
    display: flex;
    align-items: center;
    gap: 2px;
    padding: 4px 4px 4px 0.9em;
  }
  header {
    align-items: start;
  }
  footer {
    flex-wrap: wrap;
    border-top: 1px solid var(--hairline);
  }
  footer span {
    margin-right: 0.4em;
  }
  footer .button,
  .switch .button {
    height: 2.15em;
    font-size: 1em;
  }
  .button[aria-pressed='true'] {
    font-weight: 600;
  }
  h2 {
    flex: 1;
    margin: 0;
    font-size: 1.08em;
    font-weight: 600;
    line-height: 2;
  }
  .switch {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    margin-left: -0.5em;
  }
  .content {
    position: relative;
    flex: 1;
    min-height: 0;
    padding: 0.2em 0.9em 0.7em;
    overflow: hidden auto;
    outline-offset: -2px;
    container-type: inline-size;
    /* A shadow at the lower edge while there is more to scroll to. */
    background:
      linear-gradient(transparent, var(--paper) 60%) bottom / 100% 30px no-repeat local,
      linear-gradient(transparent, var(--shade)) bottom / 100% 8px no-repeat;
  }
  .fitted {
    overflow: hidden;
    background: none;
  }
  .drawing {
    transform-origin: top;
  }
  .empty {
    margin: 0.5em 0;
    color: var(--quiet);
    line-height: var(--leading);
  }
  .text-form {
    margin: 0;
    padding-left: 1.2em;
    line-height: var(--leading);
    overflow-wrap: anywhere;
  }
</style>
