<script lang="ts">
  /** The actions that a learner needs only now and then: earlier steps, the prerequisite, handing in and the certificate. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { goToLesson } from '../../state/navigation.svelte.ts';
  import Popover from '../../ui/Popover.svelte';
  import { showOwnCertificate } from '../progress/certificate.ts';
  import { openHandIn } from '../progress/open-hand-in.ts';
  import { lesson } from './lesson.svelte.ts';
  import { messages } from './messages.ts';

  let { hasHandIn }: { hasHandIn: boolean } = $props();

  const words = $derived(messages.current);
  const missed = $derived(lesson.missedPrerequisite);
  const earlier = $derived(lesson.steps.filter((_, at) => lesson.isAtEnd || at < lesson.stepIndex));
  const hasCertificate = $derived(lesson.isAtEnd && !lesson.isGraded && !lifecycle.isForeign);
</script>

{#if missed || hasHandIn || earlier.length > 0}
  <Popover class="lesson-menu" label={words.menu} icon="more" side="below">
    <h3>{lesson.words?.title}</h3>
    {#if missed}
      <button class="item" onclick={() => goToLesson(missed.id)}>
        {words.buildsOn}{missed.title[i18n.lessonLanguage]}
      </button>
    {/if}
    {#each earlier as { id }, index (id)}
      <button class="item" onclick={() => (lesson.rereadIndex = index)}>
        {words.reread(index + 1)}
      </button>
    {/each}
    {#if hasCertificate}
      <button class="item" onclick={() => void showOwnCertificate()}>
        {words.viewCertificate}
      </button>
    {/if}
    {#if hasHandIn}
      <button class="item" onclick={() => void openHandIn()}>{words.handIn}</button>
    {/if}
  </Popover>
{/if}
