<script lang="ts">
  /** Chooses the panel of a task that is open as a lesson. A running exam's task leads to that exam. */
  import { drillSet, parseTaskName } from '../../../worker/for-lessons.ts';
  import { lessonInAddress, navigate } from '../../route/address.ts';
  import { can } from '../../route/capabilities.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { navigation } from '../../state/navigation.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { addressOfAttempt, readAttempt } from './running.ts';

  let { id, onact }: { id: string; onact: (action: Action) => void } = $props();

  const name = $derived(parseTaskName(id));
  /** Read again when the catalogue closes, since an attempt starts and ends there. */
  const isRunning = $derived.by(() => {
    void navigation.page;
    return name !== undefined && can.openSessions && readAttempt(name.set)?.seed === name.seed;
  });

  $effect(() => {
    // The address may already name the session that opens next.
    const isShown =
      navigation.page === undefined && lifecycle.hasStarted && lessonInAddress() === id;
    if (isRunning && isShown && name) navigate(addressOfAttempt(name.set), { replaces: true });
  });
</script>

{#if name?.set === drillSet}
  <Lazy load={() => import('../../learning/daily/DrillPanel.svelte')} {id} {onact} />
{:else if !isRunning}
  <Lazy load={() => import('../review/TaskReview.svelte')} {id} {onact} />
{/if}
