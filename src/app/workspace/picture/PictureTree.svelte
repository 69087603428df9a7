<script lang="ts">
  /** A picture as text: a tree for arrow keys and screen readers. */
  import type { TextLine } from '../../../lib/picture/text-form.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { enterInspector } from '../layout/focus-areas.ts';

  interface Props {
    lines: readonly TextLine[];
    label: string;
    /** The index of the line that has the focus. */
    focused: number | undefined;
    /** Undefined if objects cannot be selected. */
    onmenu: ((key: string) => void) | undefined;
    /** Undefined if the cluster cannot be moved to a line's time. */
    ontime: ((at: number) => void) | undefined;
  }

  let { lines, label, focused = $bindable(), onmenu, ontime }: Props = $props();

  let list: HTMLElement;
  let lastFocused = $state(0);
  const at = $derived(Math.min(lastFocused, lines.length - 1));

  const focusLine = (index: number): void =>
    (list.children[index] as HTMLElement | undefined)?.focus();

  // The focus must not leave with a line that is removed.
  $effect.pre(() => {
    if (focused !== undefined && focused >= lines.length) focusLine(lines.length - 1);
  });

  function press(event: KeyboardEvent): void {
    const { key, depth = 0, at: time } = lines[at] ?? {};
    const actions: Record<string, () => void> = {
      ArrowDown: () => focusLine(at + 1),
      ArrowRight: () => focusLine(at + 1),
      ArrowUp: () => focusLine(at - 1),
      ArrowLeft: () =>
        focusLine(lines.findLastIndex((each, i) => i < at && each.depth < Math.max(1, depth))),
      Home: () => focusLine(0),
      End: () => focusLine(lines.length - 1),
      ...(ontime && time !== undefined && { Enter: () => ontime(time), ' ': () => ontime(time) }),
      ...(onmenu &&
        key !== undefined && {
          Enter() {
            selection.select(key);
            enterInspector();
          },
          ' ': () => selection.select(key),
          ContextMenu: () => onmenu(key),
        }),
    };
    const act = actions[event.key === 'F10' && event.shiftKey ? 'ContextMenu' : event.key];
    if (act === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    act();
  }
</script>

<!-- svelte-ignore a11y_interactive_supports_focus -->
<div class="unseen" role="tree" aria-label={label} bind:this={list} onkeydown={press}>
  {#each lines as { text, depth, key }, index (index)}
    <div
      role="treeitem"
      aria-level={depth + 1}
      aria-selected={key !== undefined && key === selection.selected}
      tabindex={index === at ? 0 : -1}
      onfocus={() => (focused = lastFocused = index)}
      onblur={() => (focused = undefined)}
    >
      {text}
    </div>
  {/each}
</div>

<style>
  [role='tree'] {
    top: 0;
    contain: strict;
  }
</style>
