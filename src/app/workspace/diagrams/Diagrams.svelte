<script lang="ts">
  /** Asks for the diagram of the selection or the lesson's step, and shows it or a button for it. */
  import { onMount, untrack } from 'svelte';
  import type { DiagramView } from '../../../worker/protocol.ts';
  import { cued } from '../cluster-view/cued.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { chartChoices } from '../statecharts/choices.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import { choices } from './choices.svelte.ts';
  import Frame from './Frame.svelte';
  import { diagrams } from './index.ts';
  import { messages } from './messages.ts';
  import { BELOW_HEIGHT, BESIDE_WIDTH } from './room.ts';
  import { shownDiagram } from './shown.svelte.ts';

  /** `covered` is the pixels on the right that the inspector covers. */
  let { covered }: { covered: number } = $props();

  /** The minimum interval between two refreshes while time passes. */
  const REFRESH_MS = 250;
  /** Opening moves the cluster, so it waits for the second click of a double click. */
  const OPENING_MS = 400;

  let view = $state.raw<DiagramView | undefined>();
  let width = $state(0);
  let height = $state(0);
  let hasWaited = $state(false);
  let opener = $state<HTMLElement | undefined>();
  let frame = $state<Frame | undefined>();
  let requestCount = 0;
  let isAsking = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const place = $derived(world.lesson ? `${world.lesson.id}/${world.lesson.step}` : '');
  const isTaught = $derived(world.lesson?.diagram !== undefined);
  const hasRoom = $derived(width - covered >= BESIDE_WIDTH || (!covered && height >= BELOW_HEIGHT));
  /** In a lesson, only a step that has a diagram opens one by itself. */
  const isOpen = $derived(
    choices.isOpen[place] ?? (hasRoom && (isTaught || world.lesson === undefined)),
  );
  const shown = $derived(isTaught || hasWaited ? view : undefined);

  async function refresh(): Promise<void> {
    const turn = (requestCount += 1);
    const request = {
      selected: world.selected,
      preferred: choices.preferred,
      chart: chartChoices.of(undefined),
    };
    isAsking = true;
    // The page reports a lost connection elsewhere.
    const answer = await world.director?.diagram(request).catch(() => view);
    if (turn !== requestCount) return;
    isAsking = false;
    view = answer;
  }

  function refreshSoon(): void {
    timer ??= setTimeout(() => {
      timer = undefined;
      if (isAsking) refreshSoon();
      else void refresh();
    }, REFRESH_MS);
  }

  onMount(() => {
    const opening = setTimeout(() => (hasWaited = true), OPENING_MS);
    return () => {
      clearTimeout(opening);
      clearTimeout(timer);
      shownDiagram.current = undefined;
      cued.hasDiagram = false;
    };
  });

  $effect(() => {
    // An earlier request must not hide the one that a new step or selection is about.
    void [world.selected, place];
    choices.option = undefined;
  });
  $effect(() => {
    void place;
    untrack(() => chartChoices.clear(undefined));
  });
  $effect(() => {
    void [
      world.selected,
      choices.preferred,
      place,
      isOpen,
      world.resets,
      chartChoices.of(undefined),
    ];
    void untrack(refresh);
  });
  $effect(() => {
    void [world.version, isOpen && world.now];
    refreshSoon();
  });
  $effect(() => {
    shownDiagram.current = shown && isOpen ? { view: shown, option: choices.option } : undefined;
    cued.hasDiagram = shown !== undefined && isOpen;
  });

  /** Opens or closes the diagram, and moves the focus to the button that reverses this. */
  function setOpen(isWanted: boolean): void {
    choices.isOpen[place] = isWanted;
    requestAnimationFrame(() => (isWanted ? frame?.focus() : opener?.focus()));
  }
</script>

<div class="ruler" bind:clientWidth={width} bind:clientHeight={height}></div>
{#if shown !== undefined && width > 0}
  {#if isOpen}
    <Frame
      bind:this={frame}
      view={shown}
      {covered}
      option={choices.option}
      onclose={() => setOpen(false)}
    />
  {:else}
    <button
      class="button opener"
      class:strong={isTaught && choices.isOpen[place] === undefined}
      bind:this={opener}
      onclick={() => setOpen(true)}
    >
      <Icon name="column" />{messages.current.diagram(diagrams[shown.kind].messages.current.title)}
    </button>
  {/if}
{/if}

<style>
  .ruler {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
  .opener {
    position: absolute;
    bottom: 6px;
    left: 6px;
  }
  .opener:not(.strong) {
    border: 1px solid var(--rim);
    background: var(--raised);
    color: var(--ink);
  }
  .button.opener:not(.strong):hover {
    background: var(--sunken);
  }
</style>
