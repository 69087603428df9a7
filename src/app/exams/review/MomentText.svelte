<script lang="ts">
  /** Says when a goal was lost or last changed, and after which command. */
  import type { Moment } from '../../../worker/for-lessons.ts';
  import { formatClock } from '../../ui/format-time.ts';
  import { reviewMessages } from './messages.ts';

  let { moment }: { moment: Moment } = $props();

  const words = $derived(reviewMessages.current);
</script>

{#if moment.is !== 'end'}
  <p>
    {words[moment.is](formatClock(moment.at))}
    {#if moment.line}{words.lastChange} <code>{moment.line.text}</code>{/if}
  </p>
{/if}

<style>
  code {
    display: block;
    margin-top: 3px;
    padding: 6px 9px;
    border-radius: 6px;
    background: var(--screen);
    font-size: var(--type-small);
    overflow-wrap: anywhere;
  }
</style>
