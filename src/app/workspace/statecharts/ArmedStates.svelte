<script lang="ts">
  /** In the timeline's list of breakpoints: the armed states, so that each can be disarmed from anywhere. */
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { armedStates, disarm } from './breakpoints.ts';
  import { dictionaryOf } from './dictionary.ts';
</script>

{#each armedStates() as breakpoint (breakpoint)}
  {@const words = dictionaryOf(breakpoint.scope.chart, i18n.language)}
  <label class="item">
    <input type="checkbox" checked onchange={() => disarm(breakpoint)} />
    <span>{breakpoint.owner.name} · {words.name} · {words.state(breakpoint.state).name}</span>
  </label>
{/each}
