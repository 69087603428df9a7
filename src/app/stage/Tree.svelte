<script lang="ts">
  /** The stage as text: a tree that arrow keys walk and screen readers read. */
  import { enterInspector } from '../layout/focus-areas.ts';
  import { words } from '../words/index.svelte.ts';
  import { world } from '../state/world.svelte.ts';
  import { later } from './beat.ts';
  import { setup } from './late-setup.svelte.ts';
  import type { Branch } from './outline.ts';
  import { flatten, outline } from './outline.ts';

  let {
    onmenu,
    onzoom,
  }: {
    onmenu: (key: string, at: { x: number; y: number }) => void;
    onzoom: (key: string) => void;
  } = $props();

  let list: HTMLElement;
  let at = $state(0);
  let shown = $state.raw<readonly Branch[]>([]);
  let timer: ReturnType<typeof setTimeout> | undefined;

  // The words change some times a second at most, however fast the world does.
  $effect(() => {
    void world.version;
    void words.language;
    void setup.now;
    timer ??= later(world.model.pods.size > 60 ? 700 : 250, () => {
      timer = undefined;
      shown = outline(world.model, words.now, setup.now?.branches);
    });
  });

  const rows = $derived(flatten(shown));
  /** Lines: a cluster of some machines and Pods has fewer. */
  const CROWD = 80;

  function focusRow(index: number): void {
    at = Math.max(0, Math.min(rows.length - 1, index));
    list.querySelectorAll<HTMLElement>('[role=treeitem]')[at]?.focus();
  }

  function press(event: KeyboardEvent): void {
    const row = rows[at];
    const moves: Record<string, () => void> = {
      ArrowDown: () => focusRow(at + 1),
      ArrowUp: () => focusRow(at - 1),
      ArrowRight: () => focusRow(at + 1),
      ArrowLeft: () =>
        focusRow(rows.findLastIndex((each, i) => i < at && each.depth < (row?.depth ?? 0))),
      Home: () => focusRow(0),
      End: () => focusRow(rows.length - 1),
      Enter: () => {
        world.selected = row?.key;
        enterInspector();
      },
      ' ': () => (world.selected = row?.key),
      z: () => row?.key !== undefined && onzoom(row.key),
      Escape: () => (world.selected = undefined),
    };
    const isMenu = event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey);
    if (isMenu && row?.key !== undefined) {
      const rect = list.parentElement?.getBoundingClientRect();
      onmenu(row.key, { x: (rect?.left ?? 0) + 60, y: (rect?.top ?? 0) + 60 });
      return event.preventDefault();
    }
    const act = moves[event.key];
    if (act === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    act();
  }
</script>

<!-- svelte-ignore a11y_interactive_supports_focus -->
<div
  class="tree unseen"
  class:crowded={rows.length > CROWD}
  role="tree"
  aria-label="{words.now.stage}. {words.now.stageHelp}"
  id="stage-tree"
  bind:this={list}
  onkeydown={press}
>
  {#each rows as row, index (row.id)}
    <div
      role="treeitem"
      aria-level={row.depth + 1}
      aria-selected={row.key !== undefined && row.key === world.selected}
      tabindex={index === at ? 0 : -1}
      data-tree={row.key}
      onfocus={() => {
        at = index;
        world.focused = row.key;
      }}
      onblur={() => (world.focused = undefined)}
    >
      {row.text}
    </div>
  {/each}
</div>

<style>
  .tree {
    contain: strict;
  }
  /*
   * Off the page, and laid out only while it is walked: with hundreds of Pods its lines change always.
   * Screen readers find its lines when it has the focus, not before: so only then.
   */
  .crowded {
    left: -9999px;
    content-visibility: auto;
  }
</style>
