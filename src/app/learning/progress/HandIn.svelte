<script lang="ts">
  /** Asks for the learner's name, and saves the result file of their best session so far. */
  import { onMount } from 'svelte';
  import { pointsIn } from '../../../lib/step-score.ts';
  import { solvedStepsOf, stepsOfEdition } from '../../../worker/for-lessons.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { messages } from '../lesson/messages.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { storageMessages } from '../../storage/messages.ts';
  import { learningParts } from '../parts.ts';
  import { type BestResult, bestResultOf, isBetter } from './best-results.ts';
  import { progress } from './progress.svelte.ts';
  import { downloadResult } from './result-file.ts';
  import UnsettledNote from './UnsettledNote.svelte';

  let { onclose }: { onclose: () => void } = $props();

  let savedAs = $state<string | undefined>();
  let savedPoints = $state(0);
  let best = $state.raw<BestResult | undefined>();
  const isForeign = $derived(lifecycle.isForeign);
  const here = $derived({
    reached: world.lesson === undefined || isForeign ? [] : solvedStepsOf(world.lesson),
    grade: isForeign ? undefined : world.lesson?.grade,
    edition: world.lesson?.lessonEdition,
  });
  const better = $derived(best && isBetter(best, here, lesson.module?.lesson) ? best : undefined);
  const solved = $derived(pointsIn(better ?? here));
  const maxPoints = $derived((better?.grade ?? world.lesson?.grade)?.maxPoints);
  const steps = $derived(
    better && lesson.module ? stepsOfEdition(lesson.module.lesson, better.edition) : lesson.steps,
  );
  const canSave = $derived(
    progress.name.trim() !== '' && lifecycle.isSettled && (!isForeign || solved > 0),
  );

  async function save(): Promise<void> {
    if (!canSave) return;
    savedPoints = solved;
    savedAs = await downloadResult(progress.name);
  }

  onMount(() => {
    // The file has the whole history, so the count must be that of its end.
    if (lifecycle.isInPast) world.seek(world.playback.until);
    void bestResultOf(world.lessonId ?? '').then((found) => (best = found));
  });
</script>

<!-- There is no form, because a sandboxed frame may forbid forms. -->
<Dialog title={messages.current.handIn} {onclose}>
  <p>
    {lesson.words?.title}<br /><b>
      {maxPoints === undefined
        ? messages.current.stepsOf(solved, steps.length)
        : messages.current.graded.pointsOf(solved, maxPoints)}
    </b>
  </p>
  {#if isForeign}<p>{storageMessages.current.handsInOwn}</p>{:else if better}<p>
      {storageMessages.current.handsInBest}
    </p>{/if}
  <UnsettledNote />
  <Lazy load={learningParts.current.sendingNote} of="lesson" />
  <label for="hand-in-name">{messages.current.yourName}</label>
  <div class="row">
    <input
      id="hand-in-name"
      autocomplete="name"
      maxlength="80"
      data-focus
      bind:value={progress.name}
      onkeydown={({ key, isComposing }) => key === 'Enter' && !isComposing && void save()}
    />
    <Button variant="strong" size="medium" disabled={!canSave} onclick={() => void save()}>
      {messages.current.saveFile}
    </Button>
  </div>
  <p role="status" class:quiet={savedAs === undefined}>
    {#if savedAs === undefined}{messages.current.handInAbout}
    {:else if solved > savedPoints}<b>{messages.current.handInOutdated}</b>
    {:else}{messages.current.handInSaved(savedAs)}{/if}
  </p>
  <p class="quiet">{messages.current.handInHelp}</p>
</Dialog>

<style>
  p {
    margin: 10px 0 0;
  }
  label {
    display: block;
    margin: 14px 0 4px;
  }
  .row {
    display: flex;
    gap: 8px;
  }
  input {
    flex: 1;
    min-width: 0;
    padding: 0 10px;
    border: 1px solid var(--rim);
    border-radius: 8px;
    background: var(--screen);
    font-size: 16px;
  }
  .quiet {
    color: var(--quiet);
  }
</style>
