<script lang="ts">
  /** The button of the assignment form that returns to the week for which the assignment was made. */
  import { navigate } from '../../route/address.ts';
  import Button from '../../ui/Button.svelte';
  import { notify } from '../../ui/notices.svelte.ts';
  import { ownAssignments } from '../assignment/own-assignments.ts';
  import { addChoice, choiceOfAssignment } from './choices.ts';
  import { PlanEditor } from './plan-editor.svelte.ts';
  import { type Destination, remember } from './make-assignment.ts';
  import { editorMessages } from './messages.ts';
  import { ownPlans } from './own-plans.ts';
  import { updatePlan } from './update-plan.ts';

  interface Props {
    /** The assignment's id, which is empty until it has passed its check. */
    id: string;
    destination: Destination;
    close: () => void;
  }

  let { id, destination, close }: Props = $props();

  const words = $derived(editorMessages.current);
  const assignment = $derived(ownAssignments.find(id));
  const weeks = $derived(ownPlans.find(destination.planId)?.plan.weeks ?? []);
  const number = $derived(weeks.findIndex((week) => week.id === destination.weekId) + 1);

  async function add(): Promise<void> {
    if (assignment === undefined) return;
    const { planId, weekId } = destination;
    const [choice, text] = [
      choiceOfAssignment(assignment),
      words.assignmentAdded(assignment.title, number),
    ];
    // The plan may have an earlier version of it.
    await updatePlan(planId);
    if (!(await addChoice(new PlanEditor(planId), weekId, choice))) return;
    remember(undefined);
    close();
    navigate(`#plans=${planId}&week=${weekId}`);
    notify(text, 'good');
  }
</script>

{#if number > 0}
  <Button variant={assignment ? 'strong' : 'outlined'} disabled={!assignment} onclick={add}>
    {words.addToPlan(number)}
  </Button>
{/if}
