<script lang="ts">
  /** A button that opens the step's manifest in the editor. */
  import './action.css';
  import type { Action } from '../../../workspace/actions/actions.ts';
  import { world } from '../../../state/world.svelte.ts';
  import { messages } from '../messages.ts';

  let { path, onact }: { path: string; onact: (action: Action) => void } = $props();
</script>

<button
  class="file lesson-button"
  data-unspoken
  onclick={() => onact({ id: 'lesson', text: path, editor: { path, takesFocus: true } })}
>
  <code>{path}</code>
  <span class="do">
    {world.lesson?.isShown ? messages.current.visit : messages.current.editFile}
  </span>
</button>
