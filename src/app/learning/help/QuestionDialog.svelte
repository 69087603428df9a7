<script lang="ts">
  /** Shows a question with the task and the last commands, for the learner to edit and copy. */
  import Button from '../../ui/Button.svelte';
  import { copyText } from '../../ui/clipboard.ts';
  import Dialog from '../../ui/Dialog.svelte';
  import { shell } from '../../workspace/console/console.svelte.ts';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import { messages } from '../lesson/messages.ts';
  import { fenced, lastCommands, markdownOfBlock, markdownOfSpans } from './question-text.ts';

  let { onclose }: { onclose: () => void } = $props();

  const words = $derived(messages.current.question);
  let text = $state(draft());
  let isCopied = $state<boolean>();

  function draft(): string {
    const { step, goals, stepIndex } = lesson;
    const checklist = goals.map(
      ({ id, isMet }) => `- [${isMet ? 'x' : ' '}] ${markdownOfSpans(step?.goals[id] ?? [id])}`,
    );
    const commands = shell.terminals.flatMap(({ feed }) => lastCommands(feed.transcript) || []);
    return [
      words.opening(lesson.words?.title ?? '', stepIndex + 1),
      `## ${words.task}`,
      lesson.fillNames(
        [...(step?.task ?? []).map(markdownOfBlock), checklist.join('\n')].join('\n\n'),
      ),
      ...(commands.length > 0 ? [`## ${words.commands}`, ...commands.map(fenced)] : []),
    ].join('\n\n');
  }
</script>

<Dialog title={messages.current.askSomeone} width={720} {onclose}>
  <p>{words.about}</p>
  <textarea
    aria-label={words.label}
    spellcheck="false"
    bind:value={text}
    oninput={() => (isCopied = undefined)}></textarea>
  {#snippet footer()}
    <span role="status">
      {isCopied === undefined ? '' : isCopied ? words.copied : words.notCopied}
    </span>
    <Button
      variant="strong"
      size="medium"
      data-focus
      onclick={async () => (isCopied = await copyText(text))}
    >
      {words.copy}
    </Button>
  {/snippet}
</Dialog>

<style>
  p {
    margin: 0 0 10px;
  }
  textarea {
    width: 100%;
    height: 52dvh;
    padding: 8px;
    border: 1px solid var(--rim);
    border-radius: 7px;
    background: var(--sunken);
    color: inherit;
    font: var(--type) / 1.45 var(--mono);
    font-variant-ligatures: none;
    resize: none;
  }
</style>
