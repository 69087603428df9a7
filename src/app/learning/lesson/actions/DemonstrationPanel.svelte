<script lang="ts">
  /** The panel during "Show me": the actions so far, the goals, and a button to return. */
  import { parseTaskName } from '../../../../worker/for-lessons.ts';
  import type { StepWords } from '../../../../worker/protocol.ts';
  import { lifecycle } from '../../../state/lifecycle.svelte.ts';
  import type { Action } from '../../../workspace/actions/actions.ts';
  import { world } from '../../../state/world.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import CommandText from './CommandText.svelte';
  import Fault from './Fault.svelte';
  import Goals from '../goals/Goals.svelte';
  import { lesson } from '../lesson.svelte.ts';
  import NextButton from '../NextButton.svelte';
  import OpenFile from './OpenFile.svelte';
  import RichText from '../text/RichText.svelte';
  import { demonstration } from './demonstration.svelte.ts';
  import ScrollingText from '../text/ScrollingText.svelte';
  import { reveal } from '../text/reveal.ts';
  import { messages } from '../messages.ts';
  import Note from '../text/Note.svelte';
  import { describeVisitors } from '../goals/describe-visitors.ts';

  let { words, onact }: { words: StepWords; onact: (action: Action) => void } = $props();

  const isTask = $derived(parseTaskName(world.lessonId ?? '') !== undefined);
  const hasFailed = $derived(demonstration.hasFailed && !lesson.isOver);
  /** A task has no goals to wait for. */
  const isWaiting = $derived(demonstration.isDone && !lesson.isOver && !isTask && !hasFailed);
  /** Also true after a reload, which does not resume a demonstration. */
  const isOver = $derived(!demonstration.isRunning && !isWaiting);
</script>

<ScrollingText>
  <div>
    <p><strong>{messages.current.showing}</strong></p>
    <p class="about">{messages.current.showAbout}</p>
  </div>
  <ol aria-live="polite">
    {#each demonstration.actions as action, index (index)}
      <li
        class:now={demonstration.isRunning && index === demonstration.actions.length - 1}
        {@attach reveal}
      >
        {#if 'command' in action}<div class="typed">
            <CommandText command={(action.inVim ?? action).command.trimEnd()} />
          </div>
          {#if action.inVim}
            <p class="keys">
              {#each action.inVim.keys as keys, number (number)}<kbd>{keys}</kbd>{/each}
            </p>
          {/if}
        {:else if 'visitors' in action}<p>{describeVisitors(action.visitors)}</p>
        {:else if 'fault' in action}<Fault fault={action.fault} look="over" {onact} />
        {:else if 'write' in action}
          <p class="what">{messages.current.showWrites}</p>
          <OpenFile path={action.write} {onact} />
        {:else if 'visit' in action}{messages.current.showVisits}
          <code>{lesson.fillNames(action.visit)}</code>
          {#if action.submit !== undefined}
            {#each Object.entries(action.fields ?? {}) as [name, value] (name)}
              <p><code>{name} ← {typeof value === 'string' ? value : value.from}</code></p>
            {/each}
            <p>{messages.current.showClicks} <code>{action.submit}</code></p>
          {/if}
        {:else if 'quiz' in action}
          {@const asked = words.questions?.[action.quiz]}
          <p class="what"><RichText spans={asked?.question ?? []} /></p>
          {#each action.choice as option, number (number)}
            <p><strong><RichText spans={asked?.options[option] ?? [option]} /></strong></p>
          {/each}
        {:else if 'tell' in action}
          {#if typeof action.answer === 'string'}
            {messages.current.showAnswers} <code>{lesson.fillNames(action.answer)}</code>
          {:else}{messages.current.showClicks}
            <code>{lesson.fillNames(action.answer.name)}</code>{/if}
        {:else}{messages.current.showWaits}{/if}
      </li>
    {/each}
    {#if isWaiting}<li class="now">
        {messages.current.showWaits}
      </li>{/if}
  </ol>
  {#if hasFailed}
    <Note kind="trouble"><p role="alert" {@attach reveal}>{messages.current.showFailed}</p></Note>
  {/if}
</ScrollingText>
{#if lesson.goals.length > 0}<Goals {words} />{/if}
<div class="foot">
  {#if isOver}
    {#if demonstration.hasAnother}
      <Button onclick={() => void demonstration.start(onact)}>
        {messages.current.showAnother}
      </Button>
    {/if}
    <NextButton text={messages.current.yourTurn} onclick={() => void demonstration.end()} />
  {:else}
    {#if !world.playback.isPlaying && lifecycle.isSettled}
      <Button onclick={world.play}>{messages.current.showResume}</Button>
    {/if}
    <Button class="enough" onclick={() => void demonstration.end()}>
      {messages.current.showEnough}
    </Button>
  {/if}
</div>

<style>
  .about {
    margin-top: 4px;
    color: var(--quiet);
    font-size: 14px;
  }
  ol {
    display: grid;
    gap: 8px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  ol:empty {
    display: none;
  }
  li {
    padding-left: 12px;
    border-left: 2px solid var(--hairline);
    animation: come 260ms var(--ease);
  }
  .now {
    border-color: var(--accent);
  }
  li .what {
    margin-bottom: 4px;
  }
  .typed {
    border-radius: 8px;
    overflow: hidden;
    white-space: pre-wrap;
  }
  .foot > :global(.button:not(.big)) {
    flex: none;
  }
  .foot > :global(.enough) {
    margin-left: auto;
  }
  @keyframes come {
    from {
      opacity: 0;
      transform: translateY(6px);
    }
  }
  .keys {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    margin-top: 6px;
  }
  kbd {
    font-size: 13px;
    white-space: normal;
  }
</style>
