<script lang="ts">
  /** A diagnosis: its cause, the chain that leads to it, and the command that reveals it. */
  import type { Snippet } from 'svelte';
  import type { Diagnosis } from '../../../worker/protocol.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { world } from '../../state/world.svelte.ts';
  import { shell } from '../../workspace/console/console.svelte.ts';
  import { isNarrow } from '../../ui/breakpoints.ts';
  import { panes } from '../../workspace/layout/panes.svelte.ts';
  import Command from '../lesson/actions/Command.svelte';
  import CodeText from '../../ui/CodeText.svelte';
  import { describeCause } from '../../locales/describe-cause.ts';
  import GuessButton from './GuessButton.svelte';
  import { diagnosisMessages } from './messages.ts';

  interface Props {
    diagnosis: Diagnosis;
    /** Whether the fact may have nothing to do with the learner's problem. */
    isDoubtful?: boolean | undefined;
    /** Shown after the sentence. */
    children?: Snippet;
  }

  let { diagnosis, isDoubtful = false, children }: Props = $props();

  const words = $derived(diagnosisMessages.current);
  const { chain, cluster, command, workaround, guess } = $derived(diagnosis);

  function run({ text }: Action): void {
    panes.showOutput();
    void shell.run(text, { takesFocus: !isNarrow() });
  }
</script>

<div class="diagnosis" data-cause={diagnosis.cause.is}>
  <p>
    {#if isDoubtful}{words.mayBeIntended}{/if}
    {#if cluster}[{cluster}]{/if}
    <CodeText text={describeCause(diagnosis)} />
  </p>
  {#if guess && workaround !== undefined}
    <p>{words.placeholder}</p>
    {#key workaround}<Command command={workaround} look="ready" onact={run} />{/key}
  {/if}
  {#if guess}<div><GuessButton {guess} /></div>{/if}
  {@render children?.()}
  {#if chain.length > 1}
    <ol aria-label={words.chain}>
      {#each chain as { kind, name }, index (index)}
        <li>{kind === 'machine' ? '' : kind} {name}</li>
      {/each}
    </ol>
  {/if}
  <p class="label">{guess ? words.details : words.onRealCluster}</p>
  {#key command}<Command {command} look="earlier" onact={run} />{/key}
  {#if workaround !== undefined && !guess && world.lessonId === undefined}
    <p>{workaround.startsWith('standin') ? words.standIn : words.workaround}</p>
    {#key workaround}<Command command={workaround} look="ready" onact={run} />{/key}
  {/if}
</div>

<style>
  .diagnosis {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
    overflow-wrap: anywhere;
    user-select: text;
  }
  p,
  ol {
    margin: 0;
    padding: 0;
  }
  ol,
  .label {
    color: var(--quiet);
    font-size: var(--type-small);
    line-height: 1.4;
  }
  li {
    display: inline-block;
    margin-right: 4px;
  }
  li + li::before {
    content: '→ ';
  }
  li:last-child {
    color: var(--ink);
    font-weight: 600;
  }
</style>
