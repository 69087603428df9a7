<script lang="ts">
  /** A button that injects a fault. No command is typed. */
  import { parseFault } from '../../../../worker/fault-syntax.ts';
  import type { Action } from '../../../workspace/actions/actions.ts';
  import Icon from '../../../ui/Icon.svelte';
  import type { ButtonState } from '../text/Blocks.svelte';
  import { lesson } from '../lesson.svelte.ts';
  import FaultText from './FaultText.svelte';

  let {
    fault,
    look,
    onact,
  }: { fault: string; look: ButtonState; onact: (action: Action) => void } = $props();

  const isOff = $derived(look !== 'ready' || lesson.isMissing(fault));
  /**
   * The fault as it was run. Its placeholder may now name another machine, such as a new leader.
   */
  let done = $state<string>();
  /** The fault as it was offered before any goal was met. The learner may run it in another way. */
  let offered = $state<string>();
  $effect(() => {
    if (look === 'over' || lesson.isMissing(fault)) return;
    if (!lesson.goals.some(({ isMet }) => isMet)) offered = lesson.fillNames(fault);
  });
  const filled = $derived((isOff ? (done ?? offered) : undefined) ?? lesson.fillNames(fault));

  function act(): void {
    done = filled;
    onact({ id: 'lesson', text: done, fault: parseFault(done) });
  }
</script>

<button class="fault" class:preview={look === 'waiting'} disabled={isOff} onclick={act}>
  <Icon name="bolt" />
  <FaultText fault={filled} />
</button>

<style>
  .fault {
    display: flex;
    align-items: center;
    gap: 10px;
    width: 100%;
    min-height: 34px;
    padding: 4px 12px;
    background: var(--paper);
    border: 1px solid var(--failed);
    border-radius: 10px;
    font-size: 14px;
    font-weight: 600;
    text-align: left;
    transition: background 150ms var(--ease);
  }
  .fault:hover:enabled {
    background: color-mix(in srgb, var(--failed) 12%, var(--paper));
  }
  .fault :global(svg) {
    flex: none;
    width: 17px;
    height: 17px;
    fill: none;
    stroke: var(--failed);
    stroke-width: 1.6;
    stroke-linejoin: round;
  }
  .fault:disabled {
    border-color: var(--hairline);
    color: var(--quiet);
    opacity: 1;
  }
  .fault.preview {
    min-height: 0;
    border-color: transparent;
    background: var(--screen);
    color: var(--ink);
    font-weight: 500;
  }
</style>
