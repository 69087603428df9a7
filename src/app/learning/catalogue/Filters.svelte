<script lang="ts">
  /** Toggles for the topics and difficulties that the catalogue has. */
  import type { CatalogueEntry, Topic } from '../../../worker/protocol.ts';
  import CatalogueIcon from './CatalogueIcon.svelte';
  import Level from './Level.svelte';
  import { DIFFICULTIES } from './path.ts';
  import { filters } from './state.svelte.ts';
  import { messages } from './messages.ts';

  let { entries }: { entries: readonly CatalogueEntry[] } = $props();

  const topics = $derived(
    (Object.keys(messages.current.topics) as Topic[]).filter((one) =>
      entries.some((e) => e.topic === one),
    ),
  );
  const levels = $derived(DIFFICULTIES.filter((one) => entries.some((e) => e.difficulty === one)));
</script>

{#if topics.length > 0}
  <div role="group" aria-label={messages.current.topic}>
    <span aria-hidden="true">{messages.current.topic}</span>
    <div class="chips">
      {#each topics as topic (topic)}
        <button
          aria-pressed={filters.topic === topic}
          onclick={() => (filters.topic = filters.topic === topic ? undefined : topic)}
        >
          <CatalogueIcon name={topic} />{messages.current.topics[topic]}
        </button>
      {/each}
    </div>
  </div>
{/if}
{#if levels.length > 0}
  <div role="group" aria-label={messages.current.difficulty}>
    <span aria-hidden="true">{messages.current.difficulty}</span>
    <div class="chips">
      {#each levels as level (level)}
        <button
          aria-pressed={filters.difficulty === level}
          onclick={() => (filters.difficulty = filters.difficulty === level ? undefined : level)}
        >
          <Level difficulty={level} />{messages.current.difficulties[level]}
        </button>
      {/each}
    </div>
  </div>
{/if}

<style>
  [role='group'] {
    display: flex;
    font-size: var(--type);
  }
  span {
    flex: none;
    width: 5.4em;
    color: var(--quiet);
    line-height: 30px;
  }
  span:lang(zh) {
    width: 3.2em;
  }
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
  }
  button {
    display: inline-flex;
    flex: none;
    align-items: center;
    gap: 6px;
    height: 30px;
    padding: 0 11px 0 9px;
    border: 1px solid var(--hairline);
    border-radius: 15px;
    background: var(--paper);
    transition: border-color 150ms var(--ease);
  }
  button:hover {
    border-color: var(--accent);
  }
  button[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
  }
  @media (--phone) {
    span {
      display: none;
    }
    .chips {
      flex-wrap: nowrap;
      margin: -4px calc(-1 * var(--gutter));
      padding: 4px var(--gutter);
      overflow-x: auto;
      scrollbar-width: none;
    }
  }
</style>
