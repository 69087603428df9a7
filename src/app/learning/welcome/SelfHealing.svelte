<script lang="ts">
  /** Invites a first-time visitor to delete a Pod, and says what the cluster does about it. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { cued } from '../../workspace/cluster-view/cued.svelte.ts';
  import { deleteCommand, healingOf } from './healing.ts';

  /** The command that was clicked, until the cluster has received it. */
  let clicked = $state<string | undefined>();

  const words = $derived(i18n.current);
  const healing = $derived.by(() => {
    void world.version;
    return healingOf(world.model, world.traffic);
  });
  const command = $derived(healing?.command);
  /** Whether the visitor has gone back to before the website had visitors. */
  const isTooEarly = $derived(
    world.traffic.streams.length === 0 && world.now < world.playback.until,
  );
  const phase = $derived.by(() => {
    if (clicked !== undefined) return 'waiting';
    if (healing === undefined) return 'ready';
    return healing.isHealed ? 'healed' : 'healing';
  });
  const isBusy = $derived(phase === 'waiting' || phase === 'healing');
  const replacement = $derived(healing?.replacement?.uid);

  $effect(() => {
    void command;
    clicked = undefined;
  });
  $effect(() => {
    cued.keys = replacement === undefined ? [] : [replacement];
    return () => (cued.keys = []);
  });

  async function deletePod(): Promise<void> {
    if (isBusy) return world.play();
    const text = deleteCommand(world.model);
    if (text === undefined || isTooEarly) return world.replay(world.playback.until);
    clicked = text;
    await lifecycle.started;
    // `world.act` would make the session the visitor's own.
    if (lifecycle.isDemo)
      await world.director?.act({ type: 'line', terminal: world.terminal, text });
  }
</script>

<div class="healing" data-healing={phase}>
  <div class="story" aria-live="polite">
    {#if clicked !== undefined && !lifecycle.hasStarted}<p>{words.demoWaiting}</p>
    {:else if isTooEarly}<p>{words.demoTooEarly}</p>
    {:else if healing === undefined}
      <p>{words.demoWhat}</p>
      <p><b>{words.demoInvitation}</b></p>
    {:else}
      <ol>
        <li class:done={healing.isGone}>{healing.isGone ? words.demoGone : words.demoStopping}</li>
        {#if healing.isHealed}
          <li class="done">{words.demoReplaced}</li>
          <li class:done={healing.failed === 0}><b>{words.demoVisitors(healing.failed)}</b></li>
        {:else if healing.replacement}<li>{words.demoReplacing}</li>{/if}
      </ol>
    {/if}
  </div>
  <button aria-disabled={isBusy} onclick={() => void deletePod()}>
    {#if isBusy}<code>{clicked ?? command}</code>
    {:else if isTooEarly}{words.demoSkip}
    {:else}{healing ? words.demoAgain : words.demoDelete}{/if}
  </button>
</div>

<style>
  .healing {
    display: grid;
    gap: 8px;
    padding: 12px;
    border: 1px solid var(--hairline);
    border-radius: 12px;
    background: var(--raised);
    font-size: var(--type-large);
  }
  /* It has room for the longest text, so that the buttons stay where they are. */
  .story {
    --reading: 1.4;
    display: grid;
    align-content: start;
    gap: 4px;
    min-height: 7.6em;
    line-height: var(--reading);
  }
  ol {
    display: grid;
    gap: 4px;
    margin: 0;
    padding: 0;
  }
  li {
    display: flex;
    text-wrap: pretty;
    gap: 8px;
  }
  li::before {
    content: '';
    flex: none;
    box-sizing: border-box;
    width: 14px;
    height: 14px;
    margin-top: 3px;
    border: 2px dotted var(--quiet);
    border-radius: 50%;
  }
  .done::before {
    border: 7px solid var(--ready);
    border-radius: 0;
    clip-path: path('M0 8l2-2 3 3 7-7 2 2-9 9z');
  }
  b {
    font-weight: 620;
  }
  button {
    min-height: 40px;
    padding: 0 6px;
    border: 1.5px solid currentColor;
    border-radius: 10px;
    color: var(--accent);
    font-weight: 640;
  }
  button:hover {
    background: color-mix(in srgb, var(--accent) 8%, transparent);
  }
  button[aria-disabled='true'] {
    border-color: transparent;
    background: var(--sunken);
    color: var(--ink);
    cursor: default;
  }
  code {
    display: block;
    font: 12px / 1.3 var(--mono);
  }
  @container (max-height: 440px) {
    .healing {
      gap: 4px;
      padding: 8px 12px;
      font-size: 14px;
    }
    .story {
      min-height: 6.5em;
    }
  }
</style>
