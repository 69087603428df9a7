<script lang="ts">
  /**
   * A demo on a single screen that the audience also sees. The caption is shown above the cluster
   * view instead of the narration, and the remote's keys control the demo.
   */
  import type { Action } from '../../workspace/actions/actions.ts';
  import { audience } from './audience.svelte.ts';
  import Caption from './Caption.svelte';
  import { demo } from './demo.svelte.ts';
  import Remote from './Remote.svelte';
  import type { RemoteCommand } from './remote.ts';

  let { onact, onleave }: { onact: (action: Action) => void; onleave: () => void } = $props();

  let height = $state(0);

  function press(what: RemoteCommand): void {
    if (what === 'forward') void demo.forward(onact);
    else if (what === 'back') void demo.back();
    else if (what === 'black') demo.isBlack = !demo.isBlack;
    else onleave();
  }

  $effect(() => {
    audience.onpress = press;
  });
  $effect(() => {
    const { style } = document.documentElement;
    style.setProperty('--caption', `${height}px`);
    return () => style.removeProperty('--caption');
  });
</script>

<Remote onpress={press} />
<div class="above" bind:clientHeight={height}><Caption {onact} /></div>
{#if demo.isBlack}<div class="black"></div>{/if}

<style>
  .above {
    --letter: max(12px, min(1.25vw, 2.2223vh));
    position: fixed;
    inset: 0 0 auto;
    z-index: 20;
  }
  :global(.page.presenting) {
    box-sizing: border-box;
    padding-top: var(--caption, 0);
  }
  :global(.page.presenting section.line) {
    display: none;
  }
  .black {
    position: fixed;
    inset: 0;
    background: #000;
    z-index: 100;
  }
</style>
