<script lang="ts">
  /** The text of one sentence, with its actor, objects and labels styled as in the cluster view. */
  import type { Activity } from '../../../worker/protocol.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import type { Phrase } from '../../locales/phrases.ts';
  import { sentences } from './sentences.ts';

  let { activity }: { activity: Activity } = $props();

  const sentence = $derived(sentences.current[activity.did](activity));
</script>

{#snippet phrase(pieces: Phrase)}
  {#each pieces as piece}
    {#if typeof piece !== 'object'}{piece}{:else if piece.tone === 'who'}<b>
        {piece.text}
      </b>{:else if piece.tone === 'label'}<mark style:--hue="var(--hue-{piece.hue})">
        {piece.text}
      </mark>{:else if piece.tone === 'thing'}<span data-thing={piece.key}>
        {piece.text}
      </span>{:else}<code>{piece.text}</code>{/if}
  {/each}
{/snippet}

{#if activity.cluster}<span class="cluster">{activity.cluster}</span>{' '}{/if}{@render phrase(
  sentence.what,
)}{#if sentence.why}{i18n.current.colon}<span class="why">
    {@render phrase(sentence.why)}
  </span>{/if}{i18n.current.fullStop}

<style>
  b {
    font-weight: 660;
  }
  span[data-thing] {
    font-weight: 560;
    text-decoration: underline dotted var(--owner-line) 1px;
    text-underline-offset: 2px;
    white-space: nowrap;
  }
  span[data-thing]:hover {
    color: var(--accent);
  }
  .cluster {
    padding: 0 6px;
    border: 1px solid var(--rim);
    border-radius: 9px;
    font-size: 0.84em;
    font-weight: 600;
    white-space: nowrap;
  }
  code {
    font-size: 0.92em;
    line-height: 1;
    overflow-wrap: anywhere;
  }
  mark {
    padding: 0 5px;
    border-radius: 3px;
    background: var(--hue);
    color: var(--on-hue);
    font: 600 0.84em / 1 var(--mono);
    white-space: nowrap;
  }
</style>
