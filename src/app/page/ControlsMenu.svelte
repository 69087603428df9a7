<script lang="ts">
  /** The menu of the controls that the lesson does not need. */
  import { i18n } from '../locales/i18n.svelte.ts';
  import Popover from '../ui/Popover.svelte';
  import {
    optionalControls,
    showAllControls,
    shows,
    toggleControls,
  } from '../workspace/layout/controls.ts';

  const words = $derived(i18n.current);
</script>

<Popover label={words.moreControls} icon="sliders" side="below">
  <h3>{words.moreControls}</h3>
  {#each optionalControls() as group (group)}
    <label class="item">
      <input type="checkbox" checked={shows(group)} onchange={() => toggleControls(group)} />
      <span>{words.controlGroups[group]}</span>
    </label>
  {/each}
  <hr />
  <button class="item" onclick={showAllControls}>{words.showAllControls}</button>
</Popover>
