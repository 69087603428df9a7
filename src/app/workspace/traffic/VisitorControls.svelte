<script lang="ts">
  /** Starts and stops one target's visitors, and sets their rate. */
  import { defaultVisitorRate, type VisitorTarget } from '../../../lib/traffic/visitors.ts';
  import Button from '../../ui/Button.svelte';
  import { hasTaskVisitors, isTaskTarget, setVisitorRate, streamOf } from './actions.ts';
  import { targetLabel } from './labels.ts';
  import { trafficMessages } from './messages.ts';
  import { parseRate } from './rates.ts';

  let { target }: { target: VisitorTarget } = $props();

  const problemId = $props.id();
  const words = $derived(trafficMessages.current);
  const rate = $derived(streamOf(target)?.rate ?? 0);
  let typed = $state('');
  let problem = $state<string | undefined>();

  $effect.pre(() => {
    typed = String(rate || defaultVisitorRate);
    problem = undefined;
  });

  function submit(event: Event): void {
    event.preventDefault();
    problem = setVisitorRate(target, parseRate(typed));
  }
</script>

<form aria-label="{words.visitors}: {targetLabel(target)}" onsubmit={submit}>
  {#if isTaskTarget(target)}
    <span>{words.lessonVisitors(rate)}</span>
  {:else if rate === 0 && hasTaskVisitors()}
    <span>{words.onlyLessonVisitors}</span>
  {:else}
    <Button
      variant={rate === 0 ? 'strong' : 'outlined'}
      type="button"
      onclick={(event) => (rate === 0 ? submit(event) : setVisitorRate(target, 0))}
    >
      {rate === 0 ? words.start : words.stop}
    </Button>
    <input
      class="number"
      inputmode="decimal"
      autocomplete="off"
      aria-label={words.rate}
      aria-invalid={problem !== undefined}
      aria-describedby={problem && problemId}
      bind:value={typed}
      oninput={() => (problem = undefined)}
    />
    <span>{words.rateUnit}</span>
    {#if rate > 0}<Button variant="outlined">{words.setRate}</Button>{/if}
    {#if problem}<p id={problemId} role="alert">{problem}</p>{/if}
  {/if}
</form>

<style>
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) 6px;
    font-size: var(--type-small);
  }
  form > :global(.button) {
    font-size: inherit;
  }
  input {
    border: 1px solid var(--rim);
    color: var(--ink);
  }
  input {
    width: 42px;
    height: 28px;
    padding: 0 6px;
    border-radius: 7px;
    background: var(--raised);
    text-align: right;
  }
  input[aria-invalid='true'] {
    border-color: var(--failed);
  }
  span {
    color: var(--quiet);
  }
  p {
    width: 100%;
    margin: 0;
    color: var(--failed);
  }
</style>
