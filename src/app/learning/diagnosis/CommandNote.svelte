<script lang="ts">
  /** Explains the last command if it failed, and offers the corrected line or the missing file. */
  import { untrack } from 'svelte';
  import type { CommandProblem } from '../../../worker/protocol.ts';
  import { lifecycle } from '../../state/lifecycle.svelte.ts';
  import { LiveQuery } from '../../state/live-query.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import AskForDiagnosis from './AskForDiagnosis.svelte';
  import CodeText from '../../ui/CodeText.svelte';
  import { describeCause } from '../../locales/describe-cause.ts';
  import { help } from './help.svelte.ts';
  import { messages as english } from '../../locales/en/command-note.ts';
  import { translated } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { explainYamlCause } from '../../workspace/editor/problem-text.ts';
  import { shell } from '../../workspace/console/console.svelte.ts';
  import ConsoleNote from '../../workspace/console/ConsoleNote.svelte';
  import type { ConsoleTerminal } from '../../workspace/console/terminal.svelte.ts';

  let { terminal }: { terminal: ConsoleTerminal } = $props();

  /** How often a note is checked against the cluster's present state. */
  const RECHECK_MS = 700;
  const messages = translated(
    english,
    import.meta.glob('../../locales/*/command-note.ts', { eager: true }),
  );

  /** Numbers the output that is to be explained. False while there is none, or after its note was closed. */
  let output = $state<number | false>(false);
  let outputs = 0;

  const query = new LiveQuery({
    about: () =>
      output !== false && help.level !== 'none' && { output, showsCauses: help.showsCauses },
    ask: (director, { showsCauses }) =>
      director.explainCommand(terminal.feed.terminal, showsCauses),
    intervalMs: RECHECK_MS,
  });
  const note = $derived(query.current);
  const words = $derived(messages.current);
  const offered = $derived(note?.corrected ?? note?.next);

  function describe(problem: CommandProblem): string {
    if (problem.is === 'diagnosis') return describeCause(problem.diagnosis);
    if (problem.is === 'yaml')
      return words.atLine(problem.line, problem.path) + explainYamlCause(problem.cause);
    return words.problems[problem.is](problem as never);
  }

  function close(): void {
    output = false;
  }

  function explain(): void {
    // The prompts of `ssh` and `kubectl exec -it` show only in the text.
    const isWaiting =
      terminal.feed.isAtPrompt || /[$#>] $/.test(terminal.feed.transcript.slice(-2));
    output = isWaiting && (outputs += 1);
  }

  $effect(() =>
    untrack(() => {
      const unsubscribe = terminal.feed.subscribe((_, isWhole) => (isWhole ? close() : explain()));
      // The command that caused this component to load may have ended already.
      explain();
      return unsubscribe;
    }),
  );

  $effect(() => {
    if (lifecycle.isPreviewing || (!query.isStale && note === undefined)) close();
  });

  function offer(line: string): void {
    if (note?.isUnfinished) void world.act({ type: 'interrupt', terminal: terminal.feed.terminal });
    terminal.offer(line);
  }

  function dismiss({ detail }: MouseEvent): void {
    close();
    // After a tap, focusing would open the on-screen keyboard.
    if (detail === 0) terminal.view?.focus();
  }
</script>

{#if terminal === shell.active && world.missingFiles.length > 0}
  <Lazy load={() => import('../../workspace/downloads/DownloadOffer.svelte')} />
{/if}
{#if note}
  <ConsoleNote closeLabel={words.close} onclose={dismiss}>
    <p>
      {#each note.problems as problem, index (index)}
        <CodeText text="{describe(problem)} " />
      {:else}
        {words.withheld}
      {/each}
      {#if note.isUnfinished}<CodeText text={words.unfinished} />{/if}
    </p>
    {#if offered}
      <button class="offer" title={words.putAtPrompt} onclick={() => offer(offered)}>
        <b>{note.corrected ? words.corrected : words.next}</b>
        <code>{offered}</code>
      </button>
    {:else if note.isWithheld}
      <AskForDiagnosis />
    {/if}
  </ConsoleNote>
{/if}

<style>
  p {
    margin: 0;
    user-select: text;
  }
  .offer {
    min-height: 26px;
    padding: 2px 8px;
    border: 1px solid var(--rim);
    border-radius: 7px;
    background: var(--raised);
    text-align: left;
  }
  .offer:hover {
    border-color: var(--accent);
  }
  b {
    margin-right: 4px;
    font-weight: 620;
  }
  code {
    font-size: 0.93em;
  }
</style>
