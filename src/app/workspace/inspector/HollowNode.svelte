<script lang="ts">
  /** The summary's part for a hollow node, or a Pod on one: what that means, and links between them. */
  import { tick } from 'svelte';
  import { machineKey } from '../../../scene/frame.ts';
  import { selection } from '../../state/selection.svelte.ts';
  import { enterInspector } from '../layout/focus-areas.ts';
  import { world } from '../../state/world.svelte.ts';
  import { inspectorMessages } from './messages.ts';

  let { name, isPod }: { name: string; isPod: boolean } = $props();

  const messages = $derived(inspectorMessages.current);
  const pods = $derived.by(() => {
    void world.version;
    return isPod ? [] : [...world.model.pods.values()].filter(({ node }) => node === name);
  });

  /** Selects another subject. The pressed button disappears, so the heading takes the focus. */
  async function select(key: string): Promise<void> {
    selection.select(key);
    await tick();
    enterInspector();
  }
</script>

<p class="hollow">{isPod ? messages.hollowPod : messages.hollowNode}</p>
{#if isPod}
  <button onclick={() => select(machineKey(name))}>Node {name}</button>
{:else if pods.length > 0}
  <h3>{messages.podsOnNode}</h3>
  {#each pods as pod (pod.uid)}
    <button onclick={() => select(pod.uid)}>
      {pod.name} <span data-look={pod.look}>{pod.status}</span>
    </button>
  {/each}
{/if}

<style>
  .hollow {
    margin: 12px 0;
    padding: 8px 12px;
    border: 1px dashed var(--rim);
    border-radius: var(--radius);
  }
  h3 {
    margin: 18px 0 4px;
    font-size: var(--type-small);
    font-weight: 560;
  }
  button {
    display: flex;
    justify-content: space-between;
    gap: var(--s2);
    width: 100%;
    padding: 3px 0;
    color: var(--accent);
    font: 12px/1.5 var(--mono);
    text-align: left;
    overflow-wrap: anywhere;
  }
  button:hover {
    text-decoration: underline;
  }
  span {
    flex: none;
    color: var(--state, var(--ink));
  }
</style>
