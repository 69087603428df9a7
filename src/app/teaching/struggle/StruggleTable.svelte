<script lang="ts" generics="Work extends MarkedWork">
  /** "Where did the class struggle?": the hardest steps, and a table of steps for each lesson. */
  import { tick } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import {
    byStruggle,
    isTrouble,
    type LessonStruggle,
    type MarkedWork,
    stepSentence,
    type StepStruggle,
    struggleCsv,
    strugglesOf,
  } from '../../../worker/for-marks.ts';
  import type { CoursePlan } from '../../../worker/for-plans.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { download } from '../../ui/download.ts';
  import { stepLabel, struggleMessages } from './messages.ts';
  import StepRow from './StepRow.svelte';

  interface Props {
    entries: readonly Work[];
    plan?: CoursePlan | undefined;
    /** Opens a learner's session at a simulated time, or else at its end. In an exam, it is that of a task. */
    onopen: (entry: Work, at: number | undefined, task: string | undefined) => void;
  }

  let { entries, plan, onopen }: Props = $props();

  const MAX_HARDEST = 3;
  const COLUMNS = ['reached', 'solved', 'helped', 'mistaken'] as const;

  const uid = $props.id();
  const words = $derived(struggleMessages.current);
  const lessons = $derived(strugglesOf(entries, plan));
  const hardest = $derived(
    lessons
      .flatMap((lesson) => lesson.steps.filter(isTrouble).map((step) => ({ lesson, step })))
      .sort((a, b) => byStruggle(a.step, b.step))
      .slice(0, MAX_HARDEST),
  );
  /** The steps that the teacher has opened or closed. At first, only the hardest is open. */
  const toggled = new SvelteMap<string, boolean>();

  const idOf = ({ id }: LessonStruggle<Work>, { step }: StepStruggle<Work>): string =>
    `${uid}-${id}-${step.id}`;

  async function goTo(id: string): Promise<void> {
    toggled.set(id, true);
    await tick();
    const button = document.getElementById(id);
    button?.focus({ preventScroll: true });
    button?.closest('tbody')?.scrollIntoView({ block: 'center' });
  }

  const save = (): void =>
    download('struggles.csv', struggleCsv(lessons, i18n.lessonLanguage), 'text/csv');
</script>

<div class="struggle">
  {#if lessons.length === 0}<p class="quiet">{words.empty}</p>
  {:else}
    <div class="top">
      <h2>{words.hardest}</h2>
      <p class="quiet note" id="{uid}-export">{words.downloadAbout}</p>
      <Button variant="outlined" size="medium" aria-describedby="{uid}-export" onclick={save}>
        {words.download}
      </Button>
    </div>
    {#if hardest.length === 0}<p>{words.noTrouble}</p>{/if}
    <ol>
      {#each hardest as { lesson, step } (idOf(lesson, step))}
        <li>
          <button onclick={() => void goTo(idOf(lesson, step))}>
            <b class="count">
              {step.struggled > 0
                ? words.hardestAbout(step.struggled, step.reached)
                : words.mistakesAbout(step.mistaken, step.reached)}
            </b>
            <b>{lesson.title[i18n.lessonLanguage]} · {stepLabel(step)}</b>
            <span class="quiet">{stepSentence(step.step, step.words[i18n.lessonLanguage])}</span>
          </button>
        </li>
      {/each}
    </ol>
    {#each lessons as lesson (lesson.id)}
      <table>
        <caption>
          <h2>{lesson.title[i18n.lessonLanguage]}</h2>
          <span class="quiet">{words.learners(lesson.learners)}</span>
        </caption>
        <thead>
          <tr>
            <th scope="col">{words.columns.step}</th>
            <td class="legend" aria-hidden="true">
              {#each Object.entries(words.legend) as [part, text] (part)}
                <span><i class={part}></i>{text}</span>
              {/each}
            </td>
            {#each COLUMNS as column (column)}
              <th scope="col" class="number">{words.columns[column]}</th>
            {/each}
          </tr>
        </thead>
        {#each lesson.steps as step (step.step.id)}
          {@const id = idOf(lesson, step)}
          {@const isOpen = toggled.get(id) ?? step === hardest[0]?.step}
          <StepRow
            {id}
            {step}
            {isOpen}
            onopen={(entry, at) => onopen(entry, at, step.isTask ? step.step.id : undefined)}
            learners={lesson.learners}
            ontoggle={() => toggled.set(id, !isOpen)}
          />
        {/each}
      </table>
    {/each}
    <p class="quiet note">{words.counting}</p>
  {/if}
</div>

<style>
  .struggle {
    margin-bottom: 40px;
    font-size: 14px;
  }
  .top {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    margin: 12px 0 8px;
  }
  .top h2 {
    flex: 1 0 auto;
  }
  .struggle h2 {
    display: inline;
    margin: 0 8px 0 0;
    font-size: 16px;
    overflow-wrap: anywhere;
  }
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(230px, 1fr));
    gap: 8px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li button {
    display: grid;
    align-content: start;
    gap: 2px;
    width: 100%;
    height: 100%;
    padding: 10px 12px;
    border: 1px solid var(--rim);
    border-radius: 10px;
    text-align: left;
    overflow-wrap: anywhere;
  }
  li:first-child button {
    border-color: var(--failed);
  }
  li:first-child .count {
    color: var(--failed);
  }
  li button:hover {
    background: color-mix(in srgb, var(--ink) 5%, transparent);
  }
  .count {
    color: var(--warning);
  }
  b {
    font-weight: 620;
  }
  table {
    width: 100%;
    margin: 20px 0;
    border-collapse: collapse;
    table-layout: fixed;
  }
  caption {
    text-align: left;
  }
  thead tr > * {
    padding: 6px 8px;
    border-bottom: 1px solid var(--rim);
    color: var(--quiet);
    font-size: var(--type-small);
    font-weight: 600;
    text-align: left;
    vertical-align: bottom;
  }
  thead .number {
    width: 112px;
    text-align: right;
  }
  thead .legend {
    width: 280px;
    font-weight: inherit;
  }
  .legend span {
    display: inline-block;
    margin-right: 8px;
  }
  i {
    display: inline-block;
    width: 9px;
    height: 9px;
    margin-right: 4px;
    border-radius: 2px;
  }
  .struggle :global(i.unsolved) {
    background: var(--failed);
  }
  .struggle :global(i.helped) {
    background: repeating-linear-gradient(135deg, var(--warning) 0 2px, var(--paper) 2px 4px);
  }
  .struggle :global(i.solved) {
    background: color-mix(in srgb, var(--ready) 45%, transparent);
  }
  .quiet {
    color: var(--quiet);
  }
  .note {
    margin: 0;
    font-size: var(--type-small);
  }
  @media (--tablet) {
    thead .legend {
      width: 0;
      padding: 0;
    }
    .legend span {
      display: none;
    }
    thead .number {
      width: 52px;
      padding-inline: 2px;
    }
  }
</style>
