<script lang="ts">
  /** Names the Pod that served the page, and highlights it in the cluster view. */
  import { onMount } from 'svelte';
  import { shortPodName } from '../../../scene/text.ts';
  import type { RequestHop } from '../../../worker/protocol.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { messages } from './messages.ts';
  import { readOnce } from '../../ui/read-aloud.ts';

  let { by, at }: { by: readonly RequestHop[]; at: number } = $props();

  /** A response newer than `FRESH_MS` (simulated) highlights its Pod for `SHOWN_MS` (real). */
  const FRESH_MS = 3_000;
  const SHOWN_MS = 4_000;

  const pods = $derived(
    by.flatMap(({ pod, machine }) => (pod === undefined ? [] : { ...pod, machine })),
  );
  const last = $derived(pods.at(-1));

  onMount(() => {
    const uid = last?.uid;
    if (uid === undefined || world.now - at > FRESH_MS) return undefined;
    const source = {};
    selection.point({ key: uid }, source);
    const hide = (): void => selection.point(undefined, source);
    const hiding = setTimeout(hide, SHOWN_MS);
    return () => {
      clearTimeout(hiding);
      hide();
    };
  });

  /** Splits off the name's suffix, which distinguishes the Pod from its siblings. */
  const parts = (name: string): string[] => /^(.*[-…])([^-]+)$/.exec(name)?.slice(1) ?? ['', name];
</script>

{#if last !== undefined}
  {@const [stem, end] = parts(shortPodName(last.name))}
  <p class="answer" {@attach readOnce}>
    <span class="light" aria-hidden="true"></span>
    <span class="unseen">{messages.current.answeredBy}</span>
    <button
      class="pod"
      type="button"
      title="{messages.current.answeredBy} {last.name}"
      onclick={() => selection.select(last.uid)}
      onpointerenter={() => selection.hover(last.uid)}
      onpointerleave={() => selection.hover(undefined)}
    >
      {stem}<b>{end}</b>
    </button>
    <span class="where">{messages.current.on(last.machine)}</span>
    {#if pods.length > 1}<span class="way">
        {messages.current.through(shortPodName(pods[0]?.name ?? ''))}
      </span>{/if}
  </p>
{/if}

<style>
  .answer {
    display: flex;
    flex: 0 1 auto;
    align-items: center;
    flex-wrap: wrap;
    gap: 0 6px;
    min-width: 0;
    margin: 0;
    padding: 0 6px;
    color: var(--quiet);
    font-size: var(--type-small);
    animation: arrive 900ms var(--ease);
  }
  .light {
    flex: none;
    width: 8px;
    height: 8px;
    border-radius: 4px;
    background: var(--ready);
  }
  .pod {
    min-height: 24px;
    color: var(--ink);
    font: 12px var(--mono);
    overflow-wrap: anywhere;
  }
  .pod:hover {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  b {
    color: var(--ink);
    font-weight: 640;
  }
  @keyframes arrive {
    from {
      color: var(--ready);
      background: color-mix(in srgb, var(--ready) 24%, transparent);
      border-radius: 14px;
    }
  }
</style>
