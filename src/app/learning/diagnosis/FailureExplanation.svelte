<script lang="ts">
  /** The browser's "Why?": the diagnosis of an address, kept up to date while it is shown. During a task, the help message has it. */
  import { can } from '../../route/capabilities.ts';
  import { LiveQuery } from '../../state/live-query.svelte.ts';
  import AddressDiagnosisText from './AddressDiagnosisText.svelte';
  import AskForDiagnosis from './AskForDiagnosis.svelte';
  import { help } from './help.svelte.ts';
  import { messages } from '../../workspace/browser/messages.ts';
  import Button from '../../ui/Button.svelte';
  import { shownFailure } from './shown-failure.svelte.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';

  let {
    url,
    outcome,
    onvisit,
  }: {
    url: string;
    /** A number is the status of a response. */
    outcome: 'failed' | 'waiting' | number;
    onvisit: (url: string) => void;
  } = $props();

  const query = new LiveQuery({
    about: () => help.level !== 'none' && url,
    ask: (director, asked) => director.diagnoseAddress(asked),
  });
  const result = $derived(can.query ? query.current : shownFailure.current);
  let hadCause = $state(false);
  /** An application's own error page, or a slow response without a known cause, gets no comment. */
  let isRelevant = $state(false);

  $effect.pre(() => {
    if (result === undefined) hadCause = false;
    else if (result.diagnosis !== undefined) hadCause = true;
    if (typeof outcome === 'number' ? result?.isProxied : hadCause || outcome === 'failed')
      isRelevant = true;
  });
  $effect(() => {
    if (!can.query) return undefined;
    shownFailure.current = result;
    return () => (shownFailure.current = undefined);
  });
</script>

{#if result && isRelevant && help.level !== 'none' && !(lesson.hasTask && !lesson.isOver && can.query)}
  <div class="why" class:below={typeof outcome === 'number'}>
    <h3>{messages.current.why}</h3>
    {#if hadCause && !result.diagnosis}
      <p>{messages.current.causeGone}</p>
      <Button variant="strong" onclick={() => onvisit(url)}>{messages.current.tryAgain}</Button>
    {:else if !help.showsCauses}
      <AskForDiagnosis />
    {:else if outcome === 404 && !result.diagnosis}
      <p>{messages.current.applicationNotFound}</p>
    {:else}
      <AddressDiagnosisText {result} {onvisit} />
    {/if}
  </div>
{/if}

<style>
  .why {
    flex: 2 1 280px;
    min-width: 0;
    max-width: 70ch;
    padding-left: 16px;
    border-left: 2px solid var(--accent);
    user-select: text;
  }
  .below {
    flex: none;
    max-width: none;
    max-height: 75%;
    padding: 8px 16px;
    overflow: auto;
    border-top: 1px solid var(--hairline);
  }
  h3 {
    margin: 0 0 4px;
    color: var(--accent);
    font-size: var(--type);
    font-weight: 560;
  }
  p {
    margin: 0;
  }
  .why > :global(.button) {
    margin-top: 8px;
  }
</style>
