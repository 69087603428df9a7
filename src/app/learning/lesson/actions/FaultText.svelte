<script lang="ts">
  /** Says in words what a fault such as `cut-cable worker-1` does. */
  import { messages } from '../messages.ts';

  let { fault }: { fault: string } = $props();

  const [what = '', target = '', part = ''] = $derived(fault.split(' '));
  const [before, after] = $derived(
    // A container often has its Pod's name, which is then shown only once.
    messages.current.faults[what]?.(part === target ? '' : part) ?? [`${what} `, ''],
  );
</script>

<span>{before}<code>{target}</code>{after}</span>

<style>
  code {
    font-weight: 500;
    overflow-wrap: anywhere;
  }
</style>
