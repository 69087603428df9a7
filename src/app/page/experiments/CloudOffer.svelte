<script lang="ts">
  /** Names the experiments for which this world is too small, and offers to continue in `cloud`. */
  import type { TestReport } from '../../../lib/experiments/report.ts';
  import { withoutVersion } from '../../../lib/kubernetes/world-name.ts';
  import { can } from '../../route/capabilities.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import CodeText from '../../ui/CodeText.svelte';
  import Confirm from '../../ui/Confirm.svelte';
  import { messages } from '../../workspace/experiments/messages.ts';
  import { messages as move } from '../new-cluster/messages.ts';
  import { reportActions } from './report-actions.svelte.ts';
  import { reportWords } from './report-words.ts';

  let { skipped }: Pick<TestReport, 'skipped'> = $props();

  let isAsking = $state(false);

  const words = $derived(messages.current);
  const { kinds, separator } = $derived(reportWords.current);
  const names = $derived(
    skipped.flatMap(({ kind, reason }) => (reason === 'no-visitors' ? [] : kinds[kind])),
  );
</script>

{#if names.length > 0 && withoutVersion(world.playback.world ?? '') !== 'cloud'}
  <p class="offer">
    <CodeText text={words.needsCloud(names.join(separator))} />
    {#if can.save}
      <Button variant="underlined" onclick={() => (isAsking = true)}>{words.toCloud}</Button>
    {/if}
  </p>
{/if}
{#if isAsking}
  <Confirm
    title={words.cloudTitle}
    text={move.current.gives}
    action={move.current.action}
    onconfirm={() => void reportActions.continueInCloud()}
    onclose={() => (isAsking = false)}
  >
    <p>{move.current.staysBehind}</p>
    <p><CodeText text={words.builtImages} /></p>
  </Confirm>
{/if}

<style>
  .offer {
    margin: var(--s3) 0 0;
    color: var(--quiet);
    font-size: var(--type);
  }
</style>
