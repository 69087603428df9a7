<script lang="ts">
  /** The causes that may be shown for one object or for the cluster, or the answer that there is none. */
  import Note from '../lesson/text/Note.svelte';
  import { help } from './help.svelte.ts';
  import { diagnosisMessages } from './messages.ts';

  let { subject }: { subject?: string } = $props();

  const MAX_OTHERS = 9;

  const words = $derived(diagnosisMessages.current);
  const title = $derived(help.level === 'on-request' ? words.titleAsHint : words.title);
  const isAnswered = $derived(help.isAnswered(subject));
  const [first, ...others] = $derived(
    help.causesOf(subject).filter(({ isNew }) => isAnswered || !isNew),
  );
  // The causes' texts are large, and most visits need none.
  let loaded = $state.raw<typeof import('./DiagnosisText.svelte')>();
  $effect(() => {
    if (first) void import('./DiagnosisText.svelte').then((module) => (loaded = module));
  });
</script>

{#if first && loaded}
  {#key first.id}
    <Note kind="cause" {title} isRevealed={isAnswered}>
      <loaded.default diagnosis={first} isDoubtful={first.mayBeIntended} />
      {#if others.length > 0}
        <details>
          <summary>{words.others(Math.min(others.length, MAX_OTHERS))}</summary>
          {#each others.slice(0, MAX_OTHERS) as diagnosis (diagnosis.id)}
            <div><loaded.default {diagnosis} isDoubtful={diagnosis.mayBeIntended} /></div>
          {/each}
        </details>
      {/if}
    </Note>
  {/key}
{:else if !first && isAnswered && help.hasJustAsked}
  <Note kind="cause" {title}>
    <p>{words.nothingFound}</p>
  </Note>
{/if}

<style>
  p {
    margin: 0;
  }
  summary {
    color: var(--quiet);
    font-size: var(--type-small);
    cursor: pointer;
  }
  details > div {
    margin-top: 10px;
  }
</style>
