<script lang="ts">
  /** The tasks of a running exam: the text of one, beside its console. */
  import { onMount, untrack } from 'svelte';
  import type { Task } from '../../../worker/for-lessons.ts';
  import { prepareLesson } from '../../learning/library/prepare-lesson.ts';
  import ScrollingText from '../../learning/lesson/text/ScrollingText.svelte';
  import NotSimulated from '../../learning/lesson/NotSimulated.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Confirm from '../../ui/Confirm.svelte';
  import { keepJudgeWorker } from '../../learning/practice/judge.ts';
  import DocLinks from './DocLinks.svelte';
  import { handleExamKey } from './exam-keys.ts';
  import Flag from './Flag.svelte';
  import Grid from './Grid.svelte';
  import { judgeLeftTasks } from './judge-left-tasks.ts';
  import { messages } from './messages.ts';
  import type { Sitting } from './sitting.svelte.ts';
  import Steps from './Steps.svelte';
  import { TaskRunner } from './task-runner.svelte.ts';
  import TaskText from './TaskText.svelte';
  import Workspace from './Workspace.svelte';

  let { sitting }: { sitting: Sitting } = $props();

  const runner = new TaskRunner(untrack(() => sitting));
  let text = $state<ReturnType<typeof ScrollingText>>();
  let isListed = $state(false);
  let isResetting = $state(false);
  let hasView = $state(false);
  const words = $derived(messages.current);
  const task = $derived(sitting.exam.tasks[sitting.index] as Task);
  const titleOf = ({ module }: Task): string => module.words[i18n.lessonLanguage].title;

  onMount(() => runner.start());
  $effect(() => {
    const shown = task;
    isListed = false;
    untrack(() => runner.show(shown));
  });

  const unopened = $derived(
    sitting.exam.tasks.find(({ id }, index) => index > sitting.index && !sitting.isStarted(id)),
  );
  const worldName = $derived(unopened && runner.worldOf(unopened));
  $effect(
    () => runner.ready && unopened && prepareLesson(unopened.module.lesson.id, { worldName }),
  );
  $effect(() => runner.ready && judgeLeftTasks(sitting, runner.ready));
  onMount(keepJudgeWorker);

  function choose(index: number): void {
    isListed = false;
    sitting.show(index);
  }
</script>

<svelte:window
  onkeydowncapture={(event) =>
    handleExamKey(event, { down: () => text?.readOn(), up: () => text?.readBack() })}
/>

<main>
  <section class="column" data-pane="panel" aria-labelledby="task-title">
    <Grid {sitting} />
    {#key task}
      <div class="body">
        <ScrollingText bind:this={text}>
          <div>
            <div class="position number">
              <span aria-live="polite">
                {words.position(words.task(sitting.index + 1), sitting.ids.length)} · {words.points(
                  task.points,
                )}
              </span>
              <Button aria-expanded={isListed} onclick={() => (isListed = !isListed)}>
                {words.allTasks}
              </Button>
            </div>
            <h2 id="task-title" class:unseen={isListed}>{titleOf(task)}</h2>
          </div>
          {#if isListed}
            <ol>
              {#each sitting.exam.tasks as each, index (each.id)}
                <li>
                  <button
                    aria-current={each === task ? 'step' : undefined}
                    onclick={() => choose(index)}
                  >
                    <small class="number">{index + 1}</small>
                    <span>{titleOf(each)}</span>
                    {#if sitting.isFlagged(each.id)}<Flag /><span class="unseen">
                        {words.flagged}
                      </span>{/if}
                    <small class="number">{words.points(each.points)}</small>
                  </button>
                </li>
              {/each}
            </ol>
            <p class="keys">{words.taskKeys}</p>
          {:else}
            <TaskText {task} />
            <DocLinks {task} />
            <div class="tools">
              <a href={words.documentationAddress} target="_blank" rel="noopener">
                {words.documentation}
              </a>
              <Button variant="danger" onclick={() => (isResetting = true)}>{words.reset}</Button>
            </div>
          {/if}
        </ScrollingText>
      </div>
    {/key}
    {#if runner.ready}<NotSimulated />{/if}
    <Steps {sitting} />
  </section>
  {#if runner.ready}
    {#key runner.ready}<Workspace canShowView={sitting.attempt.isPractice} bind:hasView />{/key}
  {:else}
    <div class="message">
      <p role="status">{runner.hasFailed ? words.openFailed : words.openingCluster}</p>
      {#if runner.hasFailed}
        <Button variant="strong" onclick={() => runner.show(task)}>{words.retry}</Button>
      {/if}
    </div>
  {/if}
</main>
{#if isResetting}
  <Confirm
    title={words.reset}
    text={words.resetAbout}
    onconfirm={() => runner.show(task, true)}
    onclose={() => (isResetting = false)}
  />
{/if}

<style>
  main {
    display: grid;
    flex: 1;
    grid-template: minmax(0, 1fr) / clamp(340px, 32vw, 520px) minmax(0, 1fr);
    min-height: 0;
  }
  .column {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    border-right: 1px solid var(--hairline);
  }
  .body {
    display: flex;
    flex: 1;
    min-height: 0;
    border-top: 1px solid var(--hairline);
  }
  .position,
  .tools {
    display: flex;
    align-items: center;
    justify-content: space-between;
    margin-right: -8px;
    color: var(--quiet);
    font-size: var(--type);
  }
  .tools {
    margin-top: auto;
  }
  .keys {
    color: var(--quiet);
    font-size: var(--type);
  }
  ol {
    margin: -8px -8px 0;
    padding: 0;
    list-style: none;
  }
  li button {
    display: flex;
    align-items: center;
    gap: 10px;
    width: 100%;
    padding: 5px 8px;
    border-radius: 7px;
    font-size: 14px;
    text-align: left;
  }
  li button:hover,
  li [aria-current] {
    background: color-mix(in srgb, var(--ink) 7%, transparent);
  }
  li span:not(.unseen) {
    flex: 1;
  }
  small {
    min-width: 18px;
    color: var(--quiet);
    font-size: var(--type);
    white-space: nowrap;
  }
  .message {
    background: var(--screen);
    color: var(--quiet);
  }
  @media (--phone) {
    main {
      grid-template: minmax(0, 11fr) minmax(0, 9fr) / minmax(0, 1fr);
    }
    .column {
      border-right: 0;
      border-bottom: 1px solid var(--hairline);
    }
  }
</style>
