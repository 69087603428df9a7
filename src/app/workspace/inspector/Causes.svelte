<script lang="ts">
  /** The "Why?" tab: the writes to an object and to its owners, back to the user's command. */
  import type { ChangeCause } from '../../../worker/protocol.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { reasonText } from '../../locales/reasons.ts';
  import { displayUser } from '../../ui/display-user.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { inspectorMessages } from './messages.ts';
  import { world } from '../../state/world.svelte.ts';
  import { type CauseStep, groupCauses } from './cause-groups.ts';

  let { causes }: { causes: readonly ChangeCause[] } = $props();

  const chain = $derived(groupCauses(causes));

  const actorOf = ({ program, by }: CauseStep): string =>
    program ? inspectorMessages.current.programName(program) : displayUser(by);

  const did = (verb: string): string => {
    if (verb === 'create') return inspectorMessages.current.madeIt;
    return verb === 'delete'
      ? inspectorMessages.current.deletedIt
      : inspectorMessages.current.changedIt;
  };
</script>

<ol>
  {#each chain as link, index (index)}
    <li class="link">
      <code>{link.what}</code>
      <ol>
        {#each link.steps as step, at (at)}
          <li>
            <button class="number" title={i18n.current.goThere} onclick={() => world.seek(step.at)}>
              {formatClock(step.at, 2)}
            </button>
            <div>
              <b>{actorOf(step)}</b>
              {did(step.verb)}{step.times > 1 ? ` ×${step.times}` : ''}
              <p>{step.because && reasonText(step.because, i18n.language)}</p>
              {#each step.webhooks ?? [] as name (name)}
                <p>{inspectorMessages.current.changedByWebhook(name)}</p>
              {/each}
            </div>
          </li>
        {/each}
      </ol>
    </li>
  {/each}
</ol>

<style>
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .link {
    position: relative;
    padding: 0 0 16px 18px;
  }
  /* A line from each object to its owner. */
  .link::before {
    content: '';
    position: absolute;
    left: 4px;
    top: 7px;
    bottom: -8px;
    width: 1px;
    background: var(--rim);
  }
  .link:last-child::before {
    display: none;
  }
  .link::after {
    content: '';
    position: absolute;
    left: 0;
    top: 6px;
    width: 9px;
    height: 9px;
    border: 1.5px solid var(--accent);
    border-radius: 50%;
    background: var(--paper);
  }
  code {
    display: block;
    overflow-wrap: anywhere;
    color: var(--ink);
    font-weight: 600;
  }
  .link li {
    display: grid;
    grid-template-columns: 56px 1fr;
    gap: 10px;
    margin-top: 6px;
    color: var(--quiet);
  }
  b {
    color: var(--ink);
    font-weight: 560;
  }
  button {
    align-self: start;
    color: var(--quiet);
    font-size: var(--type-small);
    line-height: 20px;
    text-align: left;
  }
  button:hover {
    color: var(--accent);
  }
  p {
    margin: 0;
    overflow-wrap: anywhere;
  }
</style>
