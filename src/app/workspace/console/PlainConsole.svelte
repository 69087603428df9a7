<script lang="ts">
  /**
   * The console as plain text with an ordinary input field, for screen readers and touch screens.
   */
  import { onMount, tick } from 'svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { isInputMethodKey } from '../layout/shortcuts.ts';
  import { splitAtAddresses, TOKEN } from './addresses.ts';
  import { PASTE_MAX, shell } from './console.svelte.ts';

  let { onopen }: { onopen: (address: string) => void } = $props();

  let log: HTMLElement;
  let field: HTMLInputElement;
  let value = $state('');
  let lines = $state.raw<readonly { id: number; text: string }[]>([]);

  /** The number of lines kept. The terminal view has a longer scrollback. */
  const LINES_MAX = 600;
  // oxlint-disable-next-line no-control-regex
  const ESCAPES = /\x1b\[[0-9;?]*[A-Za-z]|\x1b[()][A-Z0-9]|\x1b[78=>]|\r/g;

  function read(transcript: string): void {
    // Lines that were sent are shown before the shell echoes them.
    const all = (transcript + shell.sent.join('\n')).replaceAll(ESCAPES, '').split('\n');
    const first = Math.max(0, all.length - LINES_MAX);
    lines = all.slice(first).map((text, index) => ({ id: first + index, text }));
    void tick().then(() => log?.scrollTo({ top: log.scrollHeight }));
  }

  onMount(() => {
    shell.view = {
      redraw: () => {
        value = shell.editor.line.text;
        if (shell.sent.length > 0) read(world.transcript);
      },
      clear: () => (lines = lines.slice(-1)),
      note: (text) => {
        const id = (lines.at(-1)?.id ?? 0) + 0.5;
        lines = [...lines, { id, text }];
      },
      focus: () => field.focus(),
      columns: 60,
    };
    let later: ReturnType<typeof setTimeout> | undefined;
    const unsubscribe = world.onTerminal((_, isWhole) => {
      if (!isWhole) shell.sent = [];
      later ??= setTimeout(() => {
        later = undefined;
        read(world.transcript);
      }, 60);
    });
    return () => {
      unsubscribe();
      clearTimeout(later);
    };
  });

  function press(event: KeyboardEvent): void {
    if (isInputMethodKey(event)) return;
    const keys: Record<string, string> = { Enter: '\r', ArrowUp: '\x1b[A', ArrowDown: '\x1b[B' };
    const isTab = event.key === 'Tab' && !event.shiftKey && value.trim() !== '' && event.ctrlKey;
    const data = isTab
      ? '\t'
      : event.ctrlKey && event.key === 'c' && !hasSelection()
        ? '\x03'
        : keys[event.key];
    if (data === undefined) return;
    event.preventDefault();
    shell.editor.set(value, field.selectionStart ?? value.length);
    shell.handleInput(data);
    value = shell.editor.line.text;
  }

  const hasSelection = (): boolean => field.selectionStart !== field.selectionEnd;

  function paste(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text') ?? '';
    if (text.length <= PASTE_MAX && !text.includes('\n')) return;
    event.preventDefault();
    shell.editor.set(value);
    if (text.length > PASTE_MAX) shell.refusePaste(text);
    else shell.handleInput(text);
    value = shell.editor.line.text;
  }
</script>

<div class="plain">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="log"
    role="log"
    aria-live="polite"
    aria-label={i18n.current.consoleLog}
    tabindex="0"
    bind:this={log}
  >
    {#each lines as line (line.id)}<div>
        {#each splitAtAddresses(line.text || '\u00a0') as text, index (index)}{#if index % 2 === 1}<button
              class="address"
              onclick={() => onopen(text)}
            >
              {text}
            </button>{:else}{text}{/if}{/each}{#each line.text.match(TOKEN) ?? [] as token, index (index)}{#await import('../browser/CopyToken.svelte') then { default: CopyToken }}<CopyToken
              {token}
            />{/await}{/each}
      </div>{/each}
  </div>
  <form
    onsubmit={(event) => {
      event.preventDefault();
      shell.editor.set(value);
      shell.handleInput('\r');
    }}
  >
    <span class="sign" aria-hidden="true">$</span>
    <input
      bind:this={field}
      bind:value
      aria-label={i18n.current.commandLine}
      autocomplete="off"
      autocapitalize="off"
      autocorrect="off"
      spellcheck="false"
      enterkeyhint="send"
      oninput={() => shell.editor.set(value, field.selectionStart ?? value.length)}
      onkeydown={press}
      onpaste={paste}
    />
    <button class="button" type="submit">{i18n.current.run}</button>
  </form>
</div>

<style>
  .plain {
    position: absolute;
    inset: 0;
    display: flex;
    flex-direction: column;
    font: 1em / 1.5 var(--mono);
  }
  .log {
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 8px 14px;
    white-space: pre;
    user-select: text;
  }
  .address {
    text-decoration: underline;
    text-underline-offset: 3px;
    user-select: text;
  }
  form {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: 4px 8px 4px 14px;
    border-top: 1px solid var(--hairline);
  }
  .sign {
    color: var(--accent);
  }
  input {
    flex: 1;
    min-width: 0;
    height: 34px;
    border: 0;
    background: transparent;
    font: inherit;
    /* Phones zoom in on a focused field with a smaller font. */
    font-size: 16px;
  }
  @media (min-width: 641px) {
    input {
      font-size: 13px;
    }
  }
</style>
