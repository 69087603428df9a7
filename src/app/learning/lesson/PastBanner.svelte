<script lang="ts">
  /** Shown while the learner looks at the past. Offers to return, or to undo what broke a goal. */
  import { world } from '../../state/world.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { lesson } from './lesson.svelte.ts';
  import { messages } from './messages.ts';

  /** The last input before this time, if a goal failed at this time. */
  const cause = $derived.by(() => {
    void world.version;
    const { now, model } = world;
    const isHere = lesson.goals.some(({ brokenAt = -1 }) => Math.abs(brokenAt - now) < 1);
    const isAction = (kind: string): boolean => kind === 'input' || kind === 'fault';
    const done = model.ticks.findLast(({ at, kind }) => at <= now && isAction(kind));
    return isHere && done !== undefined && done.at >= lesson.begunAt ? done.what : undefined;
  });

  async function undo(): Promise<void> {
    await world.undo();
    world.play();
  }
</script>

<div class="past" role="status">
  <div>
    {#if cause !== undefined}{messages.current.brokeHere} <code>{cause}</code>{:else}{messages
        .current.inPast}{/if}
  </div>
  {#if cause !== undefined}
    <Button variant="strong" onclick={() => void undo()}>{messages.current.takeBack}</Button>
  {/if}
  <Button
    variant={cause === undefined ? 'strong' : 'plain'}
    onclick={() => world.replay(world.playback.until)}
  >
    {messages.current.toNow}
  </Button>
</div>

<style>
  .past {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
    flex: none;
    margin: 8px var(--inset) 2px;
    padding: 7px 10px 8px 13px;
    border: 1px dashed var(--rim);
    border-radius: 10px;
    font-size: 14px;
  }
  div div {
    flex: 1 1 auto;
  }
  code {
    overflow-wrap: anywhere;
  }
</style>
