<script lang="ts">
  /** Shows who is in the class and whether their work is being sent. It opens the class dialog. */
  import { attendance } from './attendance.svelte.ts';
  import { messages } from './messages.ts';
  import { reporter } from './reporter.svelte.ts';
  import Button from '../../ui/Button.svelte';

  const words = $derived(messages.current);
  const { name } = $derived(attendance);
  const isOffline = $derived(name !== undefined && reporter.problem !== undefined);
  const label = $derived(
    name === undefined ? words.notInClass : isOffline ? words.notSending : words.inClass(name),
  );
</script>

<Button {label} onclick={() => (attendance.isDialogOpen = true)}>
  <i class:on={name !== undefined} class:off={isOffline}></i><span>{label}</span>
</Button>

<style>
  i {
    flex: none;
    width: 10px;
    height: 10px;
    border: 2px solid currentColor;
    border-radius: 50%;
  }
  .on {
    background: currentColor;
    color: var(--ready);
  }
  .off {
    border-radius: 1px;
    color: var(--warning);
  }
  span {
    max-width: 11em;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @media (--small-laptop) {
    span {
      display: none;
    }
  }
</style>
