<script lang="ts">
  /** The card that says where to start or continue on the path. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { addressOfLesson } from '../../route/address.ts';
  import { contents } from './entries.ts';
  import Feature from './Feature.svelte';
  import CatalogueIcon from './CatalogueIcon.svelte';
  import { nextLesson, type Status, statusOf } from './path.ts';
  import { learner, linkTarget } from './state.svelte.ts';
  import { messages } from './messages.ts';

  const entry = $derived(nextLesson(contents.path, learner));
  const isFirstVisit = $derived(contents.path.every((one) => statusOf(one, learner).is === 'new'));

  function noteOn(id: string, status: Status, steps: number): string {
    const course = contents.courses.find(({ lessons }) => lessons.some((one) => one.id === id));
    const ids = course?.lessons.map((one) => one.id) ?? [];
    const parts = [
      course?.title[i18n.lessonLanguage],
      messages.current.lessonOf(ids.indexOf(id) + 1, ids.length),
    ];
    if (status.is === 'finished') parts.push(messages.current.newSteps(status.newSteps));
    if (status.is === 'started' && status.stepsDone > 0) {
      parts.push(messages.current.stepsDone(status.stepsDone, steps));
    }
    return parts.join(' · ');
  }
</script>

{#if entry}
  {@const status = statusOf(entry, learner)}
  <Feature
    {entry}
    label={isFirstVisit ? messages.current.startHere : messages.current.continueHere}
    note={noteOn(entry.id, status, entry.steps.length)}
  >
    <Button variant="strong" size="big" href={addressOfLesson(entry.id)} target={linkTarget()}>
      {status.is === 'new' ? messages.current.start : messages.current.resume}<CatalogueIcon
        name="arrow"
      />
    </Button>
  </Feature>
{:else}
  <div class="empty">
    <h2>{messages.current.allFinished}</h2>
    <p>{messages.current.allFinishedHelp}</p>
    <Button variant="outlined" size="medium" href="#cheat-sheet">
      {messages.current.cheatSheet}
    </Button>
  </div>
{/if}
