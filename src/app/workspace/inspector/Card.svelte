<script lang="ts">
  /**
   * The inspector's summary of a card: its fields, contents and users. Secret values are hidden.
   */
  import type { CardView, Inspection } from '../../../worker/protocol.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { columnFacts, otherTables } from './columns.ts';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { inspectorMessages } from './messages.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';

  let { card, tables }: { card: CardView; tables: Inspection['tables'] } = $props();

  /** The uid of the Secret whose values are revealed. */
  let revealedUid = $state('');
  const isHidden = $derived(card.kind === 'Secret' && revealedUid !== card.uid);

  const facts = $derived(columnFacts(tables));
  const held = $derived(otherTables(tables));
  const users = $derived.by(() => {
    void world.version;
    const ref = `${card.kind}/${card.name}`;
    return [...world.model.pods.values()].filter(
      ({ cluster, namespace, uses }) =>
        cluster === card.cluster && namespace === card.namespace && uses?.includes(ref) === true,
    );
  });
</script>

<dl>
  {#each facts as [name, value] (name)}
    <dt>{name}</dt>
    <dd>{value}</dd>
  {/each}
  {#if card.member}
    <dt>READY</dt>
    <dd>{card.member.ready}</dd>
  {/if}
  {#each card.targets ?? [] as { cluster, replicas, isLeaving }}
    <dt>{isLeaving ? 'EVICTING FROM' : 'CLUSTER'}</dt>
    <dd>{replicas === undefined ? cluster : `${cluster}: ${replicas}`}</dd>
  {/each}
  {#if card.namespace !== ''}
    <dt>NAMESPACE</dt>
    <dd>{card.namespace}</dd>
  {/if}
</dl>
{#each held as { title, columns, rows } (title)}
  <h3>{i18n.current.tables(title)}</h3>
  {#if title === 'Data'}
    <dl class="data">
      {#each rows as [key, value = ''] (key)}
        <dt>{key}</dt>
        <dd>{isHidden ? '••••••••' : value}</dd>
      {/each}
    </dl>
    {#if card.kind === 'Secret'}
      <Button onclick={() => (revealedUid = isHidden ? card.uid : '')}>
        {isHidden ? inspectorMessages.current.showValues : inspectorMessages.current.hideValues}
      </Button>
    {/if}
  {:else}
    <table>
      <thead>
        <tr>
          {#each columns as column (column)}<th>{column}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each rows as row, index (index)}
          <tr>
            {#each row as cell, at (at)}<td>{cell}</td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
{/each}
{#if users.length > 0}
  <h3>{inspectorMessages.current.usedBy}</h3>
  <ul>
    {#each users as { uid, name } (uid)}
      <li>
        <button
          class="user"
          onclick={() => selection.select(uid)}
          onpointerenter={() => selection.hover(uid)}
          onpointerleave={() => selection.hover(undefined)}
        >
          {name}
        </button>
      </li>
    {/each}
  </ul>
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: max-content 1fr;
    gap: 4px 14px;
    margin: 0;
  }
  dt,
  th {
    font-size: 11px;
    font-weight: 500;
    line-height: 20px;
    color: var(--quiet);
    text-align: left;
  }
  dd,
  td,
  .data dt,
  .user {
    margin: 0;
    font: 12px/20px var(--mono);
    overflow-wrap: anywhere;
  }
  .data dd {
    white-space: pre-wrap;
  }
  h3 {
    margin: 18px 0 4px;
    font-size: var(--type-small);
    font-weight: 560;
  }
  .data + :global(.button) {
    margin: 6px -8px 0;
  }
  td,
  th {
    padding: 2px 14px 2px 0;
    vertical-align: top;
  }
  ul {
    list-style: none;
    margin: 0;
    padding: 0;
  }
  .user {
    padding: 2px 0;
    text-align: left;
    text-decoration: underline dotted;
    text-underline-offset: 3px;
  }
</style>
