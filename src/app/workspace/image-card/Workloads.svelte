<script lang="ts">
  /** The workloads that use an image, each with the button that restarts it. */
  import type { CardWorkload } from '../../../worker/protocol.ts';
  import Button from '../../ui/Button.svelte';
  import { messages } from './messages.ts';

  interface Props {
    workloads: readonly CardWorkload[];
    onrestart: ((command: string) => void) | undefined;
  }

  let { workloads, onrestart }: Props = $props();

  const words = $derived(messages.current);
</script>

<ul>
  {#each workloads as { uid, name, runningPods, restartCommand } (uid)}
    <li>
      {name}
      <span class="about">{words.running(runningPods)}</span>
      {#if onrestart && restartCommand !== undefined && runningPods > 0}
        <Button
          type="button"
          variant="underlined"
          aria-label={words.restartWorkload(name)}
          title={restartCommand}
          onclick={() => onrestart(restartCommand)}
        >
          {words.restart}
        </Button>
      {/if}
    </li>
  {:else}
    <li class="about">{words.noWorkloads}</li>
  {/each}
</ul>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s2);
    min-height: 24px;
    overflow-wrap: anywhere;
  }
</style>
