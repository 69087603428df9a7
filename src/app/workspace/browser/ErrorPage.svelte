<script lang="ts">
  /** The browser's error page, with a diagnosis of the address. */
  import type { Snippet } from 'svelte';
  import Lazy from '../../ui/Lazy.svelte';
  import { readChanges } from '../../ui/read-aloud.ts';
  import Scroller from '../diagrams/Scroller.svelte';
  import type { ErrorPageText } from '../../locales/en/browser.ts';
  import { workspaceParts } from '../parts.ts';

  let {
    host,
    told,
    code,
    url,
    onvisit,
    children,
  }: {
    host: string;
    told: ErrorPageText;
    code: string;
    /** The address to diagnose, if the error may come from the way to the server. */
    url: string | undefined;
    onvisit: (url: string) => void;
    /** Additional actions. */
    children?: Snippet;
  } = $props();

  /** The text before and after the host name, which is shown in bold. */
  const [before, after] = $derived(told[1]('\n').split('\n'));
</script>

<Scroller label={told[0]}>
  <div class="problem" {@attach readChanges}>
    <div class="told">
      <h2>{told[0]}</h2>
      <p>
        {before}{#if after !== undefined}<b>{host}</b>{after}{/if}
      </p>
      <p class="code">{code}</p>
      {@render children?.()}
    </div>
    {#if url !== undefined}<Lazy
        load={workspaceParts.current.addressNote}
        {url}
        outcome="failed"
        {onvisit}
      />{/if}
  </div>
</Scroller>

<style>
  .problem {
    display: flex;
    flex-wrap: wrap;
    gap: 10px 48px;
    align-content: flex-start;
    padding: min(22px, 2.4cqw) min(28px, 3.2cqw);
    user-select: text;
  }
  .told {
    flex: 1 1 280px;
    max-width: 420px;
  }
  h2 {
    margin: 0 0 4px;
    font-size: 20px;
    font-weight: 560;
    line-height: 1.3;
  }
  p {
    margin: 0;
    font-size: clamp(var(--type), 2.4cqw, var(--type-large));
    overflow-wrap: anywhere;
  }
  .code {
    margin-top: 4px;
    color: var(--quiet);
    font-size: var(--type-small);
  }
</style>
