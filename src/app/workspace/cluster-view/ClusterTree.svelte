<script lang="ts">
  /** The cluster view as text: a tree for arrow keys and screen readers. */
  import { can } from '../../route/capabilities.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { enterInspector } from '../layout/focus-areas.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import { cpuSigns, withCpuSigns } from './cpu-signs.svelte.ts';
  import { clustersView } from './lazy-clusters.svelte.ts';
  import { cloudView } from './lazy-cloud.svelte.ts';
  import { fleetView } from './lazy-fleet.svelte.ts';
  import { setupOverlay } from './lazy-overlay.svelte.ts';
  import type { OutlineNode, OutlineRow } from './outline.ts';
  import { approachRows, flatten, outline } from './outline.ts';

  let {
    onmenu,
    onzoom,
  }: {
    onmenu: (key: string, at: { x: number; y: number }) => void;
    onzoom: (key: string) => void;
  } = $props();

  let list: HTMLElement;
  let at = $state(0);
  let rows = $state.raw<readonly OutlineRow[]>([]);
  let nextStep: number | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  // Update the text at most a few times a second, however fast the simulation runs.
  $effect(() => {
    void world.version;
    void i18n.language;
    void [setupOverlay.module, fleetView.module, clustersView.module, cloudView.module, cpuSigns()];
    timer ??= setTimeout(
      () => {
        timer = undefined;
        refresh();
      },
      world.model.pods.size > 60 ? 1_000 : 250,
    );
  });

  function refresh(): void {
    const zones = fleetView.module?.outline() ?? [];
    const outlineOf = (model: typeof world.model): OutlineNode[] =>
      outline(withCpuSigns(model), i18n.current, (machine) =>
        machine.role === 'hollow-host'
          ? zones
          : [setupOverlay.module, cloudView.moduleFor(model)].flatMap(
              (each) => each?.branches(machine) ?? [],
            ),
      );
    const shown =
      clustersView.moduleFor(world.model)?.outline(world.model, outlineOf) ??
      outlineOf(world.model);
    approach(flatten(shown));
  }

  /** Shows rows. Hundreds of new ones would block the page, so they take several frames. */
  function approach(wanted: readonly OutlineRow[]): void {
    latest = wanted;
    const isFocused = list?.matches(':focus-within');
    const step = approachRows(rows, wanted, isFocused ? Infinity : MANY_ROWS);
    rows = step.rows;
    if (step.isDone) return;
    nextStep ??= requestAnimationFrame(() => {
      nextStep = undefined;
      approach(latest);
    });
  }
  let latest: readonly OutlineRow[] = [];

  function toggle(id: string): void {
    selection.toggleExpanded(id);
    refresh();
  }

  /** The number of rows above which the tree counts as large. */
  const MANY_ROWS = 80;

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
        selection.select(row?.key);
        enterInspector();
      },
      ' ': () => selection.select(row?.key),
      z: () => row?.key !== undefined && onzoom(row.key),
      Escape: () => selection.select(undefined),
    };
    const isMenu = event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey);
    if (isMenu && row?.key !== undefined) {
      const rect = list.parentElement?.getBoundingClientRect();
      onmenu(row.key, { x: (rect?.left ?? 0) + 60, y: (rect?.top ?? 0) + 60 });
      return event.preventDefault();
    }
    const togglingKeys = ['Enter', ' ', row?.isExpanded ? 'ArrowLeft' : 'ArrowRight'];
    const isToggle = row?.isExpanded !== undefined && togglingKeys.includes(event.key);
    const act = isToggle ? () => toggle(row.id) : moves[event.key];
    if (act === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    act();
  }
</script>

<!-- svelte-ignore a11y_interactive_supports_focus -->
<div
  class="tree unseen"
  class:crowded={rows.length > MANY_ROWS}
  role="tree"
  aria-label="{i18n.current.stage}. {can.interact ? i18n.current.stageHelp : ''}"
  id="stage-tree"
  bind:this={list}
  onkeydown={press}
>
  {#each rows as row, index (row.id)}
    <div
      role="treeitem"
      aria-level={row.depth + 1}
      aria-expanded={row.isExpanded}
      aria-selected={row.key !== undefined && row.key === selection.selected}
      tabindex={index === at ? 0 : -1}
      data-tree={row.key}
      onfocus={() => {
        at = index;
        selection.focus(row.key);
      }}
      onblur={() => selection.focus(undefined)}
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
   * A large tree changes constantly, so it is laid out only while it has the focus. Screen readers
   * cannot find its rows before that, so small trees do not get this.
   */
  .crowded {
    left: -9999px;
    content-visibility: auto;
  }
</style>
