<script lang="ts" generics="Tab extends string">
  /** A tab list. It is one stop for the Tab key; the arrow keys, Home and End select a tab. */
  import type { Snippet } from 'svelte';
  import { moveFocus } from './focus.ts';

  interface Props {
    tabs: readonly Tab[];
    selected: Tab | undefined;
    label?: string;
    /** A tab's id is this, a hyphen and its name. */
    idPrefix: string;
    panelId: string;
    onselect: (tab: Tab) => void;
    children: Snippet<[Tab]>;
  }

  let { tabs, selected, label, idPrefix, panelId, onselect, children }: Props = $props();
</script>

<div
  role="tablist"
  aria-label={label}
  tabindex="-1"
  onkeydown={(event) => moveFocus(event, '[role=tab]', 'row')?.click()}
>
  {#each tabs as tab (tab)}
    <button
      role="tab"
      id="{idPrefix}-{tab}"
      aria-selected={tab === selected}
      aria-controls={panelId}
      tabindex={tab === (selected ?? tabs[0]) ? 0 : -1}
      onclick={() => onselect(tab)}
    >
      {@render children(tab)}
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
    align-self: stretch;
    overflow-x: auto;
    scrollbar-width: none;
  }
  button {
    position: relative;
    min-height: 34px;
    padding: 0 var(--tab-padding, 10px);
    color: var(--quiet);
    font-weight: 540;
    outline-offset: -3px;
    white-space: nowrap;
  }
  button:is(:hover, [aria-selected='true']) {
    color: var(--ink);
  }
  [aria-selected='true']::after {
    content: '';
    position: absolute;
    inset: auto 6px 0;
    height: 2px;
    background: var(--accent);
  }
</style>
