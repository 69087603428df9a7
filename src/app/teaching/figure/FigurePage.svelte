<script lang="ts">
  /** The page at `?figure`: the figure in its address, or why that cannot be shown. */
  import { openingRoute, currentRoute, onNavigate } from '../../route/address.ts';
  import type { Route } from '../../route/route.ts';
  import { refusalText } from '../../session/refusals.ts';
  import { applySettings } from '../../state/settings.svelte.ts';
  import { type Figure, type LinkProblem, parseFigure } from './link.ts';
  import LiveFigure from './LiveFigure.svelte';
  import { messages } from './messages.ts';
  import { FigurePlayer } from './player.svelte.ts';

  const figureOf = (route: Route): Figure | LinkProblem =>
    parseFigure('fragment' in route ? route.fragment : '');

  const first = figureOf(openingRoute);
  const player = typeof first === 'string' ? undefined : new FigurePlayer(first.session);
  let figure = $state.raw(first);

  const problem = $derived.by(() => {
    const { problems } = messages.current;
    if (typeof figure === 'string') return problems[figure];
    const refusal = player?.refusal;
    if (refusal === undefined) return undefined;
    return refusal.limit || refusal.error === 'unknown-world'
      ? refusalText(refusal, 'link')
      : problems.damaged;
  });

  const sessionText = (parsed: Figure | LinkProblem): string =>
    typeof parsed === 'string' ? parsed : JSON.stringify(parsed.session);

  /** Keeps the world running while the author changes a preview's buttons or view. */
  function followAddress(): void {
    const next = figureOf(currentRoute());
    if (sessionText(next) === sessionText(first)) figure = next;
    else location.reload();
  }

  $effect(() => onNavigate(followAddress));
  $effect.pre(() => applySettings());
</script>

<main aria-label={messages.current.frameTitle}>
  {#if problem}<p role="alert">{problem}</p>
  {:else if player && typeof figure !== 'string'}<LiveFigure {figure} {player} />{/if}
</main>

<style>
  main {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
    border: 1px solid var(--hairline);
    background: var(--paper);
  }
  p {
    max-width: 32em;
    margin: auto;
    padding: var(--s4);
    font-size: var(--type-large);
    text-align: center;
  }
</style>
