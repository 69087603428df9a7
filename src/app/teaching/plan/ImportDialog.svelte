<script lang="ts">
  /** Asks whether an imported plan is for the same class or for another. */
  import type { OwnPlan } from '../../../worker/for-plans.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { editorMessages } from './messages.ts';
  import { adaptedCopy } from './new-plan.ts';
  import { addAndEdit } from './open-plan.ts';
  import { ownPlans } from './own-plans.ts';

  let { own, onclose }: { own: OwnPlan; onclose: () => void } = $props();

  let dialog: Dialog;
  const words = $derived(editorMessages.current);
  const here = $derived(ownPlans.find(own.plan.id));

  function choose(chosen: OwnPlan): void {
    dialog.close();
    addAndEdit(chosen);
  }
</script>

<Dialog title={words.importTitle(own.plan.title || words.untitled)} bind:this={dialog} {onclose}>
  <Button
    variant="strong"
    size="medium"
    data-focus
    onclick={() => choose(adaptedCopy(own.plan, own.sources))}
  >
    {words.importAsCopy}
  </Button>
  <p>{words.importAsCopyAbout}</p>
  <Button variant="outlined" size="medium" onclick={() => choose(own)}>{words.importAsOwn}</Button>
  <p>
    {words.importAsOwnAbout}
    {#if here}<b>
        {here.changedAt >= own.changedAt ? words.importIsOlder : words.importIsNewer}
      </b>{/if}
  </p>
</Dialog>

<style>
  p {
    margin: var(--s2) 0 var(--s4);
    color: var(--quiet);
  }
</style>
