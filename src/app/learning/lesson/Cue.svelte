<script lang="ts" module>
  /** The pace that the previous cue has just restored. The worker has not confirmed it yet. */
  let restored: Pace | undefined;
</script>

<script lang="ts">
  /**
   * A cue directs the learner's attention: the cluster view zooms to objects and highlights them,
   * and a sentence says the same for screen readers and reduced motion. The camera moves only once.
   */
  import { onMount } from 'svelte';
  import type { CueView, Pace, StepWords } from '../../../worker/protocol.ts';
  import type { Action } from '../../workspace/actions/actions.ts';
  import { cued } from '../../workspace/cluster-view/cued.svelte.ts';
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { paceFor } from '../../workspace/timeline/paces.ts';
  import RichText from './text/RichText.svelte';
  import { keyOf } from './object-name.ts';
  import { messages } from './messages.ts';
  import { readChanges } from '../../ui/read-aloud.ts';

  let {
    cue,
    words,
    onact,
  }: { cue: CueView; words: StepWords['cues']; onact: (action: Action) => void } = $props();

  const keys = $derived([cue.follow, ...cue.highlight].flatMap((one) => (one && keyOf(one)) ?? []));
  const look = (at: readonly string[]): void => onact({ id: 'look', text: '', look: at });

  $effect(() => {
    cued.keys = keys;
    return () => (cued.keys = []);
  });

  onMount(() => {
    const pace = restored ?? world.playback.pace;
    const speed = cue.speed && paceFor(cue.speed, pace);
    const isNear = cue.view === 'near' && keys.length > 0;
    look(isNear ? keys : []);
    if (speed !== undefined) world.setPace(speed);
    return () => {
      if (isNear) look([]);
      if (world.playback.pace !== speed) return;
      world.setPace((restored = pace));
      setTimeout(() => (restored = undefined));
    };
  });

  const pausedAt = $derived(cue.pausedAt);
  $effect(() => {
    if (pausedAt !== undefined) world.pause();
  });
</script>

<div class="cue" {@attach readChanges}>
  <p><RichText spans={words[cue.id] ?? []} /></p>
  {#if pausedAt !== undefined && !world.playback.isPlaying}
    <p class="still">
      {messages.current.standsStill}
      <Button variant="strong" onclick={() => world.play()}>{messages.current.goOn}</Button>
    </p>
  {/if}
</div>

<style>
  .cue {
    padding-left: 13px;
    border-left: 2px solid var(--accent);
    font-weight: 560;
  }
  .still {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
    margin-top: 6px;
    color: var(--quiet);
    font-weight: 400;
    font-size: 14px;
  }
</style>
