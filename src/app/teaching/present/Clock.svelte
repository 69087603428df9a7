<script lang="ts">
  /** The time of day and the elapsed time, so that the presenter can finish on time. */
  import { messages } from './messages.ts';

  let { startedAt }: { startedAt: number | undefined } = $props();

  let now = $state(Date.now());
  $effect(() => {
    const timer = setInterval(() => (now = Date.now()), 1_000);
    return () => clearInterval(timer);
  });

  const two = (number: number): string => String(number).padStart(2, '0');
  const time = $derived.by(() => {
    const date = new Date(now);
    return `${two(date.getHours())}:${two(date.getMinutes())}`;
  });
  const since = $derived.by(() => {
    const seconds = Math.max(0, Math.floor((now - (startedAt ?? now)) / 1_000));
    return `${Math.floor(seconds / 60)}:${two(seconds % 60)}`;
  });
</script>

<span class="number">{time}</span>
{#if startedAt !== undefined}
  <span class="number since" title={messages.current.since}>{since}</span>
{/if}

<style>
  .since {
    color: var(--ink);
    font-weight: 620;
  }
</style>
