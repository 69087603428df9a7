<script lang="ts">
  /** The object as highlighted, read-only YAML, to copy or to open in the editor. */
  import { copyText } from '../../ui/clipboard.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { inspectorMessages } from './messages.ts';
  import { pointByKeys } from '../pointing/point-by-keys.ts';
  import { pointInYaml } from '../pointing/point-in-text.ts';

  let { yaml, onedit }: { yaml: string; onedit: () => void } = $props();
  let isCopied = $state(false);
  let text: HTMLElement;

  interface Piece {
    readonly indent: string;
    readonly key: string;
    readonly rest: string;
  }

  const lines = $derived(
    yaml.split('\n').map((line): Piece => {
      const parts = /^(\s*(?:- )*)([^\s:#'"][^:#]*:(?=\s|$))?(.*)$/.exec(line);
      return { indent: parts?.[1] ?? '', key: parts?.[2] ?? '', rest: parts?.[3] ?? '' };
    }),
  );

  async function copy(): Promise<void> {
    if (!(await copyText(yaml))) {
      // Select the text so that it can be copied by hand.
      return getSelection()?.selectAllChildren(text);
    }
    isCopied = true;
    setTimeout(() => (isCopied = false), 1500);
  }
</script>

<div class="row">
  <Button onclick={() => void copy()}>{isCopied ? i18n.current.copied : i18n.current.copy}</Button>
  <Button onclick={onedit}>{inspectorMessages.current.openInEditor}</Button>
</div>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<pre
  tabindex="0"
  aria-label="YAML"
  {@attach pointInYaml(() => yaml)}
  {@attach pointByKeys('ArrowUp', 'ArrowDown')}
  bind:this={text}>{#each lines as line, index (index)}<span
      >{line.indent}<b>{line.key}</b>{line.rest}</span
    >{'\n'}{/each}</pre>

<style>
  .row {
    display: flex;
    margin: -6px -8px 2px;
  }
  pre {
    margin: 0;
    font-size: 12px;
    line-height: 1.55;
    overflow-x: auto;
    user-select: text;
  }
  b {
    font-weight: 500;
    color: var(--accent);
  }
</style>
