<script lang="ts">
  /** The help message: a fact, and a button for the next action. */
  import { plainText } from '../../../worker/for-lessons.ts';
  import type { HelpMessage } from '../../../worker/protocol.ts';
  import { describeMessage } from '../../locales/describe-message.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { isNarrow } from '../../ui/breakpoints.ts';
  import { showNotice } from '../../ui/notices.svelte.ts';
  import WrappedCode from '../../ui/WrappedCode.svelte';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { shell } from '../../workspace/console/console.svelte.ts';
  import ConsoleNote from '../../workspace/console/ConsoleNote.svelte';
  import { editorState } from '../../workspace/editor/editor-state.svelte.ts';
  import { imageCard, openImageCard } from '../../workspace/image-card/image-card.svelte.ts';
  import { panes } from '../../workspace/layout/panes.svelte.ts';
  import GuessButton from '../diagnosis/GuessButton.svelte';
  import { lesson } from '../lesson/lesson.svelte.ts';
  import Blocks from '../lesson/text/Blocks.svelte';
  import { currentMessage } from './current-message.svelte.ts';
  import { helpLevels, nextLevel } from './levels.ts';
  import { helpTexts } from '../../locales/help-texts.ts';
  import { readChanges, readOnce } from '../../ui/read-aloud.ts';

  let { message, onact }: { message: HelpMessage; onact: (action: Action) => void } = $props();

  interface Offer {
    readonly label: string;
    readonly code?: string;
    readonly title?: string;
    readonly run: (act: typeof onact) => unknown;
  }

  /** The offer that was taken. It stays for a moment, and must not run its command twice. */
  let taken: HelpMessage | undefined;
  const words = $derived(helpTexts.current);
  const blocks = $derived(describeMessage(message, words, lesson.step));
  /** A screen reader must not announce numbers that change each second. */
  const isCounting = $derived(message.is === 'goal' && message.finding?.is === 'visitors');

  const guess = $derived.by(() => {
    const facts = message.is === 'command' ? message.explanation.problems : [message];
    return facts.flatMap((fact) => (fact.is === 'diagnosis' && fact.diagnosis.guess) || [])[0];
  });

  const offer = $derived.by((): Offer | undefined => {
    const { action } = message;
    switch (action?.do) {
      case 'run':
      case 'look':
      case 'replace':
        return {
          label: words.actions[action.do],
          code: action.command,
          title: words.command.putAtPrompt,
          run: () => putAtPrompt(action.command, action.do === 'replace'),
        };
      case 'visit':
        return {
          label: words.actions.visit,
          code: action.address,
          run: () => panes.openAddress(action.address),
        };
      case 'stand-ins':
        return {
          label: words.useStandIns(action.images?.length ?? 1, action.retry !== undefined),
          run: () => addStandIns(action.images, action.retry),
        };
      case 'edit': {
        const { fix, go } = editorState.problem ?? {};
        return fix
          ? { label: words.fix, title: 'Alt+Enter', run: fix }
          : go && { label: words.goToLine, run: go };
      }
      case 'more':
        return nextLevel();
      default: {
        // A note may name the button for a restart, which is otherwise inside "I'm stuck".
        const level = helpLevels().find(
          ({ id, label }) => id === action?.do || (id === 'restart' && namesButton(label)),
        );
        const isOptional = message.is === 'note' && message.isRestartOptional;
        return level && isOptional && !namesButton(level.label)
          ? { ...level, label: words.orRestart }
          : level;
      }
    }
  });

  const namesButton = (label: string): boolean =>
    message.is === 'note' &&
    blocks.some((block) => 'text' in block && plainText(block.text).includes(label));

  async function putAtPrompt(line: string, isAfterUndo: boolean): Promise<void> {
    const terminal = shell.active;
    if (message.is === 'command' && message.explanation.isUnfinished)
      void world.act({ type: 'interrupt', terminal: terminal.feed.terminal });
    if (isAfterUndo) {
      currentMessage.dismiss();
      await world.undo();
    }
    panes.focusConsole();
    terminal.offer(line);
  }

  /** Sends inputs past the line editor, so a running command and a half-typed line both stay. */
  async function addStandIns(
    images: readonly string[] | undefined,
    retry: string | undefined,
  ): Promise<void> {
    if (taken === message) return;
    taken = message;
    const terminal = shell.active;
    if (!isNarrow()) terminal.focus();
    await world.act({ type: 'stand-ins', ...(images ? { images } : { isForBuilds: true }) });
    if (retry !== undefined)
      await world.act({ type: 'line', terminal: terminal.feed.terminal, text: retry });
    const [image] = images ?? [];
    if (image === undefined || !imageCard.isAvailable) return;
    const toCard = { text: i18n.current.assumptions, run: () => openImageCard(image) };
    const text = helpTexts.current.standInsGuess;
    showNotice({ text, kind: 'good', offer: toCard, closesOnInput: true });
  }

  function dismiss({ detail }: MouseEvent): void {
    currentMessage.dismiss();
    // After a tap, focusing would open the on-screen keyboard.
    if (detail === 0) shell.view?.focus();
  }
</script>

<div class="help-message" data-message={message.is} {@attach isCounting ? readOnce : readChanges}>
  <ConsoleNote isNeutral={message.isNeutral} closeLabel={words.command.close} onclose={dismiss}>
    <Blocks {blocks} {onact} />
    {#if guess}<GuessButton {guess} />{/if}
    {#if offer}
      <!-- A double click must not also take the next level of help. -->
      <button
        class="offer"
        title={offer.title}
        onclick={({ detail }) => detail > 1 || offer.run(onact)}
      >
        <b>{offer.label}</b>
        {#if offer.code}<code><WrappedCode text={offer.code} /></code>{/if}
      </button>
    {/if}
  </ConsoleNote>
</div>

<style>
  .help-message {
    font-size: 14px;
    user-select: text;
  }
  .help-message :global(p) {
    margin: 0;
  }
  .help-message :global(.lesson-button) {
    width: auto;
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
    font-weight: 620;
  }
  code {
    margin-left: 4px;
    font-size: 0.93em;
  }
</style>
