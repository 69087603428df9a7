<script lang="ts">
  /** A ready plan, to read before adapting it. */
  import { type CoursePlan, tasksOf } from '../../../worker/for-plans.ts';
  import Button from '../../ui/Button.svelte';
  import { editorMessages } from './messages.ts';
  import { adaptedCopy } from './new-plan.ts';
  import { addAndEdit } from './open-plan.ts';
  import Syllabus from './Syllabus.svelte';
  import { totalsOf } from './totals.ts';

  let { plan }: { plan: CoursePlan } = $props();

  const words = $derived(editorMessages.current);
</script>

<div class="hero screen-only">
  <div class="columns">
    <a class="up" href="#plans">{words.allPlans}</a>
    <h1>{plan.title}</h1>
    <p>{plan.about}</p>
    <div class="tools">
      <Button variant="strong" size="medium" onclick={() => addAndEdit(adaptedCopy(plan))}>
        {words.adapt}
      </Button>
      <Button variant="outlined" size="medium" onclick={() => print()}>{words.print}</Button>
      <span class="quiet">{totalsOf(tasksOf(plan))}</span>
    </div>
  </div>
</div>
<div class="columns"><Syllabus {plan} hasNotes /></div>

<style>
  .tools {
    margin-top: 12px;
  }
</style>
