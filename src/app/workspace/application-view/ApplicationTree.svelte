<script lang="ts">
  /** The application as text. The keyboard and screen readers use it also while the picture is shown. */
  import { tick } from 'svelte';
  import type { ApplicationRow } from '../../../scene/application/outline.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { can } from '../../route/capabilities.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { enterInspector } from '../layout/focus-areas.ts';
  import { messages } from './messages.ts';

  let {
    rows,
    isVisible,
    onselect,
    onmenu,
  }: {
    rows: readonly ApplicationRow[];
    isVisible: boolean;
    onselect: (key: string | undefined) => void;
    onmenu: (key: string) => void;
  } = $props();

  let list = $state<HTMLElement>();
  let last = $state({ key: '', index: 0 });
  /** The row that has the tab stop. If its object is deleted, the next row takes over. */
  const at = $derived.by(() => {
    const index = rows.findIndex(({ key }) => key === last.key);
    return index === -1 ? Math.min(last.index, rows.length - 1) : index;
  });

  const focusRow = (index: number): void =>
    list?.querySelectorAll<HTMLElement>('[role=treeitem]')[index]?.focus();

  $effect.pre(() => {
    void rows;
    if (list?.contains(document.activeElement))
      void tick().then(() => document.activeElement === document.body && focusRow(at));
  });
  $effect(() => () => selection.focus(undefined));

  /** Waits, because a row also loses the focus while Svelte removes it, when no state may change. */
  function leave(): void {
    queueMicrotask(() => {
      if (!list?.contains(document.activeElement)) selection.focus(undefined);
    });
  }

  function press(event: KeyboardEvent, { key, depth }: ApplicationRow): void {
    const actions: Record<string, () => void> = {
      ArrowDown: () => focusRow(at + 1),
      ArrowUp: () => focusRow(at - 1),
      ArrowRight: () => focusRow(at + 1),
      ArrowLeft: () =>
        focusRow(rows.findLastIndex((row, index) => index < at && row.depth < depth)),
      Home: () => focusRow(0),
      End: () => focusRow(rows.length - 1),
      Enter: () => {
        onselect(key);
        if (selection.selected === key) enterInspector();
      },
      ' ': () => onselect(key),
      ContextMenu: () => onmenu(key),
      ...(selection.selected !== undefined && { Escape: () => onselect(undefined) }),
    };
    const act = actions[event.key === 'F10' && event.shiftKey ? 'ContextMenu' : event.key];
    if (act === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    act();
  }
</script>

<div
  class={isVisible ? 'rows' : 'unseen'}
  role="tree"
  aria-label="{messages.current.title}. {can.interact ? i18n.current.stageHelp : ''}"
  bind:this={list}
>
  {#each rows as row, index (row.key)}
    <div
      role="treeitem"
      aria-level={row.depth + 1}
      aria-selected={row.key === selection.selected}
      tabindex={index === at ? 0 : -1}
      data-row={row.key}
      style:margin-left="{row.depth * 1.4}em"
      onkeydown={(event) => press(event, row)}
      onfocus={() => {
        last = { key: row.key, index };
        selection.focus(row.key);
      }}
      onblur={leave}
    >
      <b>{row.title}</b>
      {row.facts}
      {#if row.problem}<strong>{row.problem}</strong>{/if}
    </div>
  {/each}
</div>

<style>
  /* Fixed, so that focusing a row does not scroll the picture. */
  .unseen {
    position: fixed;
    contain: strict;
  }
  .rows {
    flex: 1;
    min-width: 0;
    padding: var(--s2) var(--s3);
    font-size: max(var(--type), 1em);
    color: var(--quiet);
    overflow-wrap: anywhere;
  }
  [role='treeitem'] {
    padding: 3px var(--s2);
    border-radius: 4px;
    outline-offset: -2px;
    cursor: pointer;
  }
  [role='treeitem']:hover,
  [aria-selected='true'] {
    background: var(--sunken);
  }
  b {
    margin-right: 0.4em;
    color: var(--ink);
    font-weight: 600;
  }
  strong {
    display: block;
    color: var(--failed);
    font-weight: 600;
  }
</style>
