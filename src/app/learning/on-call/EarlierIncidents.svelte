<script lang="ts">
  /** The learner's incidents with their results. Each opens where it was left. */
  import { incidentCodeOf, parseIncidentId } from '../../../lib/incident-name.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { addressOfLesson } from '../../route/address.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { linkTarget } from '../catalogue/state.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { incidentHistory } from './history.ts';
  import { messages } from './messages.ts';

  const words = $derived(messages.current);
  const { all } = $derived(incidentHistory);
  let limit = $state(5);
</script>

<h3>{words.earlier}</h3>
<ul>
  {#each all.slice(0, limit) as summary (summary)}
    {@const name = parseIncidentId(summary.id)}
    {#if name}
      <li>
        <a href={addressOfLesson(summary.id)} target={linkTarget()}>
          {words.incident(incidentCodeOf(name))}
        </a>
        {#if summary.outcome === 'solved'}
          <span class="solved">
            {words.result(formatClock(summary.recoveryMs), summary.failed)}
          </span>
        {:else}<span>{words.outcomes[summary.outcome]}</span>{/if}
        <small>{words.level(name.level)} · {i18n.current.date(summary.at)}</small>
      </li>
    {/if}
  {/each}
</ul>
{#if all.length > limit}
  <div>
    <Button variant="outlined" size="medium" onclick={() => (limit = Infinity)}>
      {words.showAll(all.length)}
    </Button>
  </div>
{/if}

<style>
  h3 {
    margin: 8px 0 -4px;
    font-size: 15px;
  }
  ul {
    margin: 0;
    padding: 0;
    font-size: 14px;
    list-style: none;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 16px;
    padding: 8px 0;
    border-top: 1px solid var(--hairline);
  }
  a {
    min-width: 150px;
    color: var(--accent);
    font-weight: 600;
  }
  span {
    flex: auto;
  }
  .solved {
    color: var(--ready);
  }
  small {
    color: var(--quiet);
    font-size: var(--type);
  }
</style>
