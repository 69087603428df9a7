<script lang="ts">
  /** Offers visitors for the learner's web Service, until the session has had some. */
  import { world } from '../../state/world.svelte.ts';
  import { messages } from '../lesson/messages.ts';

  const WEB_PORTS = new Set([80, 8080]);

  const service = $derived.by(() => {
    void world.version;
    if (world.traffic.streams.length > 0) return undefined;
    return [...world.model.services.values()].find(
      ({ namespace, mappings }) =>
        namespace === 'default' && WEB_PORTS.has(mappings?.[0]?.port ?? 0),
    );
  });

  async function send(uid: string): Promise<void> {
    const { targetOf, toggleVisitors } = await import('../../workspace/traffic/actions.ts');
    const target = targetOf(uid);
    if (target !== undefined) toggleVisitors(target);
  }
</script>

{#if service}
  <button onclick={() => void send(service.uid)}>
    {messages.current.tryVisitors(service.name)}
  </button>
{/if}

<style>
  button {
    display: block;
    min-height: 24px;
    margin-top: var(--s2);
    color: var(--accent);
    font-size: var(--type);
    text-align: left;
    text-decoration: underline;
    overflow-wrap: anywhere;
  }
</style>
