<script lang="ts">
  /** An exam's start page: its rules, its mode, earlier attempts, and its tasks for practice. */
  import { onMount } from 'svelte';
  import {
    allConditions,
    type Condition,
    type ExamEntry,
    lessonIdOfTask,
    rulesOf,
  } from '../../../worker/for-lessons.ts';
  import { loadExam } from '../../learning/practice/library.ts';
  import LessonLink from '../../learning/practice/LessonLink.svelte';
  import { navigate, addressOfLesson } from '../../route/address.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { msLeft } from './clock.ts';
  import Conditions from './Conditions.svelte';
  import Facts from './Facts.svelte';
  import { messages } from './messages.ts';
  import Results from './Results.svelte';
  import {
    addressOfAttempt,
    currentClock,
    discardAttempt,
    readAttempt,
    startAttempt,
  } from './running.ts';
  import { baseRelease, latestRelease, minorOf } from '../../../lib/kubernetes/releases.ts';
  import Button from '../../ui/Button.svelte';
  import Confirm from '../../ui/Confirm.svelte';

  let { entry, askedSeed }: { entry: ExamEntry; askedSeed: string | undefined } = $props();

  const drawSeed = (): number => 1 + Math.floor(Math.random() * 999_999);
  const randomSeed = drawSeed();
  /** A task that is practised has other names and numbers than the attempt. */
  const practiceSeed = drawSeed();

  let main: HTMLElement | null;
  let isPractice = $state(false);
  /** The conditions of practice mode and of single tasks. */
  let kept = $state.raw<readonly Condition[]>(allConditions);
  const conditions = $derived(entry.hasConditions ? kept : undefined);
  let loading = $state<'idle' | 'busy' | 'failed'>('idle');
  let isDiscarding = $state(false);
  let hasTaskList = $state(false);
  let readings = $state(0);
  const words = $derived(messages.current);
  const isSeedValid = $derived(askedSeed === undefined || /^\d{1,9}$/.test(askedSeed));
  const seed = $derived(Number(askedSeed ?? randomSeed));
  const attempt = $derived.by(() => {
    void readings;
    return readAttempt(entry.id);
  });

  onMount(() => {
    main?.focus({ preventScroll: true });
    const timer = setInterval(() => (readings += 1), 1_000);
    return () => clearInterval(timer);
  });

  /** A running attempt keeps its release. An exam without clusters names that of the lessons. */
  const release = $derived(
    entry.questionCount > 0
      ? latestRelease
      : ((attempt ? attempt.paper : entry)?.kubernetes ?? baseRelease),
  );

  /** The clock starts only once the exam has loaded. */
  async function start(): Promise<void> {
    if (loading === 'busy') return;
    loading = 'busy';
    try {
      const exam = await loadExam(entry.id, seed);
      if (!main?.isConnected) return;
      startAttempt(isPractice ? { ...exam, conditions } : exam, isPractice);
      navigate(addressOfAttempt(entry.id));
    } catch {
      loading = 'failed';
    }
  }

  function discard(): void {
    if (attempt !== undefined) void discardAttempt(attempt);
    readings += 1;
  }
</script>

{#snippet mode(value: boolean, name: string, about: string)}
  <label>
    <input
      type="radio"
      name="mode"
      checked={isPractice === value}
      onchange={() => (isPractice = value)}
    />
    <span><b>{name}</b> <small>{about}</small></span>
  </label>
{/snippet}

<main tabindex="-1" bind:this={main}>
  <div class="hero">
    <div class="columns">
      <h1>{entry.title[i18n.lessonLanguage]}</h1>
      <p><Facts {entry} /></p>
      {#if entry.note}<p>{entry.note[i18n.lessonLanguage]}</p>{/if}
    </div>
  </div>
  <div class="columns">
    {#if entry.hasConditions}
      <h2>{words.conditions}</h2>
      <small>{words.conditionsAbout}</small>
      <ul>
        {#each allConditions as condition (condition)}
          <li>
            {words.conditionRules[condition]}
            {#if condition === 'vim'}<LessonLink
                id="edit-yaml-with-vim"
                label={words.newToVim}
              />{/if}
          </li>
        {/each}
      </ul>
    {/if}

    <div class="start">
      {#if attempt}
        {@const left = msLeft(currentClock(attempt), rulesOf(attempt, entry).minutes)}
        <p class="number">
          <b>{left > 0 ? words.running(formatClock(left)) : words.timeIsUp}</b>
          <small>{attempt.isPractice ? words.practiceModeAbout : words.examModeAbout}</small>
          {#if entry.hasConditions && !attempt.paper?.conditions}<small>
              {words.earlierEdition}
            </small>{/if}
          {#if askedSeed !== undefined && seed !== attempt.seed}<small>
              {words.otherSeed}
            </small>{/if}
        </p>
        <div class="row">
          <Button variant="strong" size="big" href={addressOfAttempt(entry.id)}>
            {left > 0 ? words.resume : words.seeResult}
          </Button>
          <Button variant="outlined" size="medium" onclick={() => (isDiscarding = true)}>
            {words.discard}
          </Button>
        </div>
      {:else if isSeedValid}
        <div class="modes" role="radiogroup" aria-label={words.mode}>
          {@render mode(false, words.examMode, words.examModeAbout)}
          {@render mode(true, words.practiceMode, words.practiceModeAbout)}
        </div>
        {#if isPractice && entry.hasConditions}<Conditions bind:kept />{/if}
        <div class="row">
          <Button
            variant="strong"
            size="big"
            aria-busy={loading === 'busy'}
            onclick={() => void start()}
          >
            {loading === 'busy' ? words.starting : words.start}
          </Button>
          <small>
            {words.seedIs(seed)}
            <a href="#exam={entry.id}&seed={seed}">{words.seedLink}</a>{words.seedAbout}
          </small>
        </div>
        {#if loading === 'failed'}<p role="alert">{words.loadFailed}</p>{/if}
      {:else}<p role="alert">{words.badSeed}</p>{/if}
    </div>

    <h2>{words.rules}</h2>
    <ul>
      {#each entry.questionCount > 0 ? words.questionRules : words.taskRules as rule (rule)}
        <li>{rule}</li>
      {/each}
      <li>{words.savedRule}</li>
      <li>{entry.questionCount > 0 ? words.questionKeys : words.taskKeys}</li>
    </ul>

    <Results {entry} />

    {#if entry.taskIds.length > 0}
      <details ontoggle={() => (hasTaskList = true)}>
        <summary>{words.practise}</summary>
        <small>{words.practiseAbout}</small>
        {#if hasTaskList}
          {#if entry.hasConditions}<div class="relax"><Conditions bind:kept /></div>{/if}
          {#await loadExam(entry.id, practiceSeed)}<p role="status">{words.starting}</p>
          {:then { tasks }}
            <ol>
              {#each tasks as { id, module, points } (id)}
                {@const name = { set: entry.id, id, seed: practiceSeed, conditions }}
                <li>
                  <a href={addressOfLesson(lessonIdOfTask(name))}>
                    {module.words[i18n.lessonLanguage].title}
                  </a>
                  · {words.points(points)}
                </li>
              {/each}
            </ol>
          {:catch}<p role="alert">{words.loadFailed}</p>{/await}
        {/if}
      </details>
    {/if}
    <small class="unofficial">{words.unofficial(minorOf(release))}</small>
  </div>
</main>
{#if isDiscarding}
  <Confirm
    title={words.discard}
    text={words.discardAbout}
    onconfirm={discard}
    onclose={() => (isDiscarding = false)}
  />
{/if}

<style>
  .columns {
    max-width: 860px;
  }
  h2,
  details {
    margin-top: 28px;
  }
  ul,
  ol {
    display: grid;
    gap: 4px;
    margin: 8px 0 0;
    padding-left: 1.35em;
  }
  ol {
    padding-left: 2em;
    color: var(--quiet);
  }
  small {
    display: block;
    color: var(--quiet);
    font-size: 14px;
  }
  b {
    font-weight: 620;
  }
  a {
    color: var(--accent);
    text-underline-offset: 0.22em;
  }
  .start {
    display: grid;
    gap: 16px;
    margin-top: 24px;
    padding: 20px 24px;
    border: 1px solid color-mix(in srgb, var(--accent) 55%, var(--hairline));
    border-radius: 16px;
    background: color-mix(in srgb, var(--accent) 6%, var(--raised));
  }
  .modes {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 260px), 1fr));
    gap: 12px 24px;
  }
  label {
    display: flex;
    gap: 10px;
    cursor: pointer;
  }
  input {
    flex: none;
    width: 16px;
    height: calc(1em * var(--leading));
    margin: 0;
    accent-color: var(--accent);
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 12px 16px;
  }
  .row small {
    flex: 1 1 240px;
  }
  summary {
    font-size: 19px;
    font-weight: 680;
    letter-spacing: -0.014em;
    cursor: pointer;
  }
  .relax {
    margin: 12px 0 16px;
  }
  .unofficial {
    margin: 32px 0 48px;
  }
</style>
