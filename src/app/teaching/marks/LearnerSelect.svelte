<script lang="ts">
  /** A list of learners to choose one from. */
  import type { ListedLearner } from '../../../worker/for-gradebook.ts';
  import Button from '../../ui/Button.svelte';
  import { nameWithNumber } from './labels.ts';

  interface Props {
    label: string;
    learners: readonly ListedLearner[];
    /** The key of the learner who is shown. Without it, the label is. */
    selected?: string | undefined;
    /** The text of the button that confirms, so that an arrow key in the list decides nothing. */
    action: string;
    onchoose: (learner: ListedLearner) => void;
  }

  let { label, learners, selected = '', action, onchoose }: Props = $props();

  let key = $derived(selected);
  const chosen = $derived(learners.find((learner) => learner.key === key));
</script>

<select aria-label={label} bind:value={key}>
  {#if !learners.some((learner) => learner.key === selected)}
    <option value={selected} disabled>{label}</option>
  {/if}
  {#each learners as learner (learner.key)}
    <option value={learner.key}>{nameWithNumber(learner)}</option>
  {/each}
</select>
{#if chosen && key !== selected}
  <Button variant="strong" onclick={() => onchoose(chosen)}>{action}</Button>
{/if}

<style>
  select {
    width: 200px;
  }
</style>
