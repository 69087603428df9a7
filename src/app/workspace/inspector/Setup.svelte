<script lang="ts">
  /**
   * A machine's setup state: why it is NotReady, its etcd member, kubeadm's steps, and its
   * packages.
   */
  import { setupOverlay } from '../cluster-view/lazy-overlay.svelte.ts';
  import { world } from '../../state/world.svelte.ts';

  let { key }: { key: string } = $props();

  const sections = $derived.by(() => {
    void world.version;
    const [type, name = '', component = ''] = key.split('/');
    const machine = world.model.machines.get(name);
    const all = (machine && setupOverlay.module?.sections(machine)) ?? [];
    if (component === 'step') {
      const run = all.filter(({ id }) => id === 'kubeadm');
      return run.map((each) => ({ ...each, items: each.items.filter((item) => item.key === key) }));
    }
    if (type === 'machine') return all;
    return all.filter(({ id }) => id === 'raft' && /etcd|scheduler|manager/.test(component));
  });
</script>

{#each sections as { id, title, items } (id)}
  <h3>{title}</h3>
  {#each items as item, index (index)}
    {@const isOpen = item.isProblem === true || item.key === key}
    {#if item.note || item.quotes?.length}
      <details open={isOpen}>
        <summary class:amiss={item.isProblem}>{item.text}</summary>
        {#if item.note}<p>{item.note}</p>{/if}
        {#each item.quotes ?? [] as quote (quote)}<code>{quote}</code>{/each}
      </details>
    {:else}
      <p class:amiss={item.isProblem}>{item.text}</p>
    {/if}
  {/each}
{/each}

<style>
  h3 {
    margin: 18px 0 4px;
    font-size: var(--type-small);
    font-weight: 560;
  }
  summary,
  p {
    margin: 0;
    padding: 3px 0;
    font-size: var(--type-small);
    overflow-wrap: anywhere;
  }
  summary {
    cursor: pointer;
  }
  .amiss {
    color: var(--warning);
  }
  details p,
  code {
    display: block;
    margin-left: 14px;
    color: var(--quiet);
  }
  code {
    font: 11px/1.6 var(--mono);
    overflow-wrap: anywhere;
  }
</style>
