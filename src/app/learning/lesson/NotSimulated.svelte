<script lang="ts">
  /** Lists the user's settings that have no effect in the simulation. */
  import { messages } from './messages.ts';
  import { world } from '../../state/world.svelte.ts';
  import { hasColumn } from '../../ui/breakpoints.ts';
  import ManualLink from '../../ui/ManualLink.svelte';

  const views = $derived.by(() => {
    void world.version;
    return world.model.notSimulated;
  });
  const count = $derived(views.reduce((sum, { settings }) => sum + settings.length, 0));
</script>

<div class="not-simulated" aria-live="polite">
  {#if count > 0}
    <!-- In a lesson or a small panel it starts closed, so that the task stays in view. -->
    <details open={world.lessonId === undefined && hasColumn()}>
      <summary>{messages.current.notSimulated(count)}</summary>
      <p>{messages.current.notSimulatedEffect}</p>
      <ul>
        {#each views as { program, subject, settings } (`${program} ${subject}`)}
          <li>
            <ManualLink to={{ program }} text={subject === '' ? program : subject} />
            {#each settings as setting (setting)}<code>{setting}</code>{/each}
          </li>
        {/each}
      </ul>
    </details>
  {/if}
</div>

<style>
  .not-simulated {
    flex: none;
    max-height: 35%;
    overflow: auto;
    font-size: var(--type);
    scrollbar-width: thin;
  }
  details {
    padding: 8px 20px;
    border-top: 2px solid var(--warning);
  }
  summary {
    font-weight: 620;
    cursor: pointer;
  }
  p,
  ul {
    margin: 6px 0 0;
    padding: 0;
    list-style: none;
  }
  p {
    color: var(--quiet);
  }
  code {
    display: block;
    padding-left: 12px;
    font-size: var(--type-small);
    overflow-wrap: anywhere;
  }
</style>
