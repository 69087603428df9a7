<script lang="ts">
  /** The browser's start page, which lists the addresses that can be opened. */
  import { world } from '../../state/world.svelte.ts';
  import { messages } from './messages.ts';
  import { suggestedAddresses } from './suggested-addresses.svelte.ts';

  let { onvisit }: { onvisit: (url: string) => void } = $props();

  const addresses = $derived(suggestedAddresses.current);
  const hasNodePort = $derived.by(() => {
    void world.version;
    return [...world.model.services.values()].some(({ ports }) =>
      ports.some((port) => /^\d+:\d+\//.test(port)),
    );
  });
</script>

<div class="start">
  <h2>{messages.current.startTitle}</h2>
  <p>{messages.current.startAbout}</p>
  {#if !hasNodePort}
    <p>{messages.current.startNone}</p>
    <code>kubectl expose deployment NAME --type=NodePort --port=80</code>
  {:else if addresses?.length === 0}
    <p>{messages.current.startUnreachable}</p>
    <code>kubectl get services,endpointslices -A</code>
  {:else if addresses}
    <p>{messages.current.startSome}</p>
    <ul>
      {#each addresses as { name, address } (address)}
        <li>
          <button class="door" onclick={() => onvisit(address)}><b>{name}</b> {address}</button>
        </li>
      {/each}
    </ul>
  {/if}
</div>

<style>
  .start {
    position: absolute;
    inset: 0;
    padding: min(22px, 2.4cqw) min(28px, 3.2cqw);
    overflow: auto;
  }
  h2 {
    margin: 0 0 8px;
    font-size: 18px;
    font-weight: 560;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .door {
    padding: 8px 14px;
    border: 1px solid var(--hairline);
    border-radius: 10px;
    background: var(--raised);
  }
</style>
