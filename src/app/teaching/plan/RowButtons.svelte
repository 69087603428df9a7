<script lang="ts">
  /** The buttons that move a week or a task, and remove it. */
  import Button from '../../ui/Button.svelte';
  import { focusById } from './focus.ts';
  import { editorMessages } from './messages.ts';

  interface Props {
    /** The start of the buttons' ids, which keep the focus after a move. */
    id: string;
    name: string;
    isFirst: boolean;
    isLast: boolean;
    onmove: (by: -1 | 1) => void;
    onremove: () => void;
  }

  let { id, name, isFirst, isLast, onmove, onremove }: Props = $props();

  const words = $derived(editorMessages.current);

  function move(by: -1 | 1): void {
    if (by < 0 ? isFirst : isLast) return;
    const button = `${id}-${by < 0 ? 'up' : 'down'}`;
    onmove(by);
    void focusById(button);
  }
</script>

<span>
  <Button
    id="{id}-up"
    icon="up"
    label={words.moveUp(name)}
    aria-disabled={isFirst}
    onclick={() => move(-1)}
  />
  <Button
    id="{id}-down"
    icon="down"
    label={words.moveDown(name)}
    aria-disabled={isLast}
    onclick={() => move(1)}
  />
  <Button variant="danger" icon="close" label={words.remove(name)} onclick={onremove} />
</span>

<style>
  span {
    display: flex;
    margin-left: auto;
  }
  span > :global(.button) {
    padding: 0;
  }
  span > :global([aria-disabled='true']) {
    opacity: 0.35;
    cursor: default;
  }
</style>
