<script lang="ts">
  /** Shows the learners' page of a plan, without giving the plan out. */
  import { learnersPackOf, type OwnPlan } from '../../../worker/for-plans.ts';
  import LearnerPlan from '../../learning/plan/LearnerPlan.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { editorMessages } from './messages.ts';

  let { own, onclose }: { own: OwnPlan; onclose: () => void } = $props();

  const { plan } = $derived(learnersPackOf(own));

  /** A link would leave the editor, perhaps for a lesson that only the plan has. */
  function turnLinksOff(element: HTMLElement): void {
    element.addEventListener('click', (event) => {
      if (event.target instanceof Element && event.target.closest('a')) event.preventDefault();
    });
  }
</script>

<Dialog title={editorMessages.current.previewTitle} width={1000} {onclose}>
  <p>{editorMessages.current.previewAbout}</p>
  {#if plan}<div {@attach turnLinksOff}><LearnerPlan {plan} isPreview /></div>{/if}
</Dialog>

<style>
  p {
    margin: 0 0 var(--s2);
    color: var(--quiet);
    font-size: var(--type);
  }
  div {
    overflow: hidden;
    border: 1px solid var(--hairline);
    border-radius: var(--radius);
    background: var(--paper);
  }
</style>
