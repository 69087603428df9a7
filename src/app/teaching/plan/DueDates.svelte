<script lang="ts">
  /** Fills in the due dates of all weeks from the first one. */
  import { type CoursePlan, isDay } from '../../../worker/for-plans.ts';
  import Button from '../../ui/Button.svelte';
  import type { PlanEditor } from './plan-editor.svelte.ts';
  import { editorMessages } from './messages.ts';

  let { plan, editor }: { plan: CoursePlan; editor: PlanEditor } = $props();

  const INTERVALS = [7, 14, 1, 0] as const;

  let typed = $state<string>();
  let daysApart = $state<number>(7);
  const words = $derived(editorMessages.current);
  const first = $derived(typed ?? plan.weeks[0]?.due ?? '');

  function fill(event: SubmitEvent): void {
    event.preventDefault();
    if (isDay(first)) editor.fillDueDates(first, daysApart);
  }
</script>

<form class="tools" onsubmit={fill}>
  <label class="quiet">
    {words.firstDue}
    <input
      class="field"
      type="date"
      required
      max="9999-12-31"
      bind:value={() => first, (day) => (typed = day)}
    />
  </label>
  <select class="field" aria-label={words.interval} bind:value={daysApart}>
    {#each INTERVALS as days (days)}<option value={days}>{words.intervals[days]}</option>{/each}
  </select>
  <Button variant="outlined">{words.fillDates}</Button>
</form>
