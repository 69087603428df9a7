<script lang="ts">
  /** Offers visitors for the learner's web Service, until the session has had some. */
  import { isAddOn } from '../../../scene/text.ts';
  import { isInfrastructureNamespace } from '../../../worker/protocol.ts';
  import { world } from '../../state/world.svelte.ts';
  import { messages } from '../lesson/messages.ts';
  import Button from '../../ui/Button.svelte';

  const WEB_PORTS = new Set([80, 8080]);

  const service = $derived.by(() => {
    void world.version;
    if (world.traffic.streams.length > 0) return undefined;
    const web = [...world.model.services.values()].filter(
      ({ namespace, mappings }) =>
        !isInfrastructureNamespace(namespace) &&
        !isAddOn(namespace) &&
        WEB_PORTS.has(mappings?.[0]?.port ?? 0),
    );
    return web.find(({ type }) => type !== 'ClusterIP') ?? web[0];
  });

  async function send(uid: string): Promise<void> {
    const { targetOf, toggleVisitors } = await import('../../workspace/traffic/actions.ts');
    const target = targetOf(uid);
    if (target !== undefined) toggleVisitors(target);
  }
</script>

{#if service}
  <div>
    <Button variant="underlined" onclick={() => void send(service.uid)}>
      {messages.current.tryVisitors(service.name)}
    </Button>
  </div>
{/if}

<style>
  div {
    margin-top: var(--s2);
    font-size: var(--type);
    overflow-wrap: anywhere;
  }
</style>
