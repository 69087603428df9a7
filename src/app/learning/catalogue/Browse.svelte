<script lang="ts">
  /** The whole catalogue in order: courses, exams, challenges, incidents, demos, sandboxes and the learner's progress. */
  import { addressOfLesson, addressOfHandout } from '../../route/address.ts';
  import { can } from '../../route/capabilities.ts';
  import OnCall from '../on-call/OnCall.svelte';
  import Button from '../../ui/Button.svelte';
  import Icon from '../../ui/Icon.svelte';
  import { goToLesson } from '../../state/navigation.svelte.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import AddedLessons from './AddedLessons.svelte';
  import { challengeOfTheDay, randomChallenge } from './challenge-picks.ts';
  import CourseLessons from './CourseLessons.svelte';
  import { contents } from './entries.ts';
  import Entry from './Entry.svelte';
  import Exams from './Exams.svelte';
  import Feature from './Feature.svelte';
  import CatalogueIcon from './CatalogueIcon.svelte';
  import { totalMinutes } from './learning-paths.ts';
  import { nextLessonStep } from './next-step.ts';
  import Progress from './Progress.svelte';
  import Section from './Section.svelte';
  import { currentSituation } from './situation.svelte.ts';
  import { learner, linkTarget, play } from './state.svelte.ts';
  import { messages } from './messages.ts';
  import { latestRelease, minorOf } from '../../../lib/kubernetes/releases.ts';

  const { courses, challenges, sandboxes } = contents;
  const today = challengeOfTheDay(challenges, new Date());
  const next = $derived(nextLessonStep(currentSituation())?.entry);
  const solved = $derived(challenges.filter(({ id }) => learner.isFinished(id)).length);

  function playAny(): void {
    const found = randomChallenge(challenges, learner.isFinished, learner.open, Math.random());
    if (found !== undefined) void play(found.id);
  }
</script>

<AddedLessons />

{#each courses as { id, title, lessons, demos }, at (id)}
  {@const ticks = lessons.map((lesson) => learner.isFinished(lesson.id))}
  <Section
    id="course-{id}"
    title={title[i18n.lessonLanguage]}
    overline={messages.current.course(at + 1)}
  >
    {#snippet aside()}
      <span class="ticks" aria-hidden="true">
        {#each ticks as isDone, tick (tick)}<i class:done={isDone}></i>{/each}
      </span>
      {messages.current.finishedOf(ticks.filter(Boolean).length, ticks.length)} ·
      {messages.current.minutes(totalMinutes(lessons))}
    {/snippet}
    <CourseLessons {lessons} {next} />
    {#if demos.length > 0}
      <ul class="entries pairs">
        {#each demos as entry (entry.id)}<Entry
            {entry}
            overline={messages.current.courseDemo}
          />{/each}
      </ul>
    {/if}
  </Section>
{/each}

<Section
  id="exams"
  title={messages.current.exams}
  about={messages.current.examsAbout(minorOf(latestRelease))}
>
  <Exams />
</Section>

<Section
  id="challenges"
  title={messages.current.challenges}
  about={messages.current.challengesAbout}
>
  {#snippet aside()}
    <span>{messages.current.solvedOf(solved, challenges.length)}</span>
    <Button variant="outlined" size="medium" onclick={playAny}>
      <CatalogueIcon name="shuffle" />{messages.current.surprise}
    </Button>
  {/snippet}
  {#if today}
    {@const isSolved = learner.isFinished(today.id)}
    <Feature
      subject={today}
      label={messages.current.today}
      note={isSolved ? messages.current.solved : undefined}
    >
      {#if isSolved}
        <Button variant="outlined" size="big" onclick={() => void play(today.id)}>
          {messages.current.solveAgain}
        </Button>
      {:else}
        <Button
          variant="outlined"
          size="big"
          href={addressOfLesson(today.id)}
          target={linkTarget()}
        >
          {today.id === learner.open
            ? messages.current.resume
            : messages.current.solve}<CatalogueIcon name="arrow" />
        </Button>
      {/if}
    </Feature>
  {/if}
  <ul class="entries pairs">
    {#each challenges as entry (entry.id)}<Entry {entry} />{/each}
  </ul>
</Section>

<OnCall />

<Section id="demos" title={messages.current.demos} about={messages.current.demosAbout}>
  {#snippet aside()}
    {#if can.leaveCluster}
      {@const href = addressOfHandout(learner.open ?? '', i18n.language)}
      <Button variant="outlined" size="medium" {href} target="_blank" rel="noopener">
        <CatalogueIcon name="print" />{messages.current.handouts}
      </Button>
    {/if}
  {/snippet}
  <ul class="entries pairs">
    {#each courses as { id, title, demos }, at (id)}
      {@const overline = `${messages.current.course(at + 1)} · ${title[i18n.lessonLanguage]}`}
      {#each demos as entry (entry.id)}<Entry {entry} {overline} />{/each}
    {/each}
  </ul>
</Section>

<Section id="sandboxes" title={messages.current.sandboxes} about={messages.current.sandboxesAbout}>
  <ul class="entries pairs">
    {#if can.leaveCluster}
      <li>
        <button class="own" onclick={() => goToLesson(undefined)}>
          <span class="sign"><Icon name="play" /></span>
          <span>
            <b>{messages.current.ownCluster}</b>
            <small>{messages.current.ownClusterAbout}</small>
          </span>
        </button>
      </li>
    {/if}
    {#each sandboxes as entry (entry.id)}<Entry {entry} />{/each}
  </ul>
</Section>

<Section id="progress" title={messages.current.progress}><Progress /></Section>

<style>
  .ticks {
    display: flex;
    gap: 3px;
  }
  i {
    width: 12px;
    height: 4px;
    border-radius: 2px;
    background: color-mix(in srgb, var(--ink) 16%, transparent);
  }
  .done {
    background: var(--ready);
  }
  .own {
    display: grid;
    grid-template-columns: 28px minmax(0, 1fr);
    align-content: start;
    gap: 14px;
    width: 100%;
    height: 100%;
    padding: 12px;
    border-radius: 12px;
    text-align: left;
  }
  .own:hover {
    background: color-mix(in srgb, var(--ink) 5%, transparent);
  }
  .sign {
    display: grid;
    place-items: center;
    height: 28px;
    border: 1.5px solid var(--rim);
    border-radius: 8px;
    color: var(--quiet);
  }
  b {
    display: block;
    padding-top: 2px;
    font-size: 16px;
    font-weight: 620;
  }
  small {
    display: block;
    color: var(--quiet);
    font-size: 14px;
  }
</style>
