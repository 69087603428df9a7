<script lang="ts">
  /** The timers of a Pod that the cluster view draws as rings: its grace period, back-offs and pulls. */
  import { world } from '../../state/world.svelte.ts';
  import { messages } from './messages.ts';
  import Timers, { type Timer } from './Timers.svelte';

  let { key }: { key: string } = $props();

  const timers = $derived.by((): Timer[] => {
    void world.version;
    const { grace, containers = [] } = world.model.pods.get(key) ?? {};
    const { waits } = messages.current;
    if (grace) return [{ what: waits.grace, dueAt: grace.until }];
    return containers.flatMap(({ name, look, wait }) => {
      if (wait === undefined) return [];
      if (look === 'pulling') return { what: waits.pull(name), dueAt: wait.until };
      return { what: look === 'backoff' ? waits.backoff(name) : waits.grace, dueAt: wait.until };
    });
  });
</script>

<Timers {timers} />
