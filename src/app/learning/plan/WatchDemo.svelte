<script lang="ts">
  /** Tells a learner how to watch a demo of their plan. At its end, it leads to the next task. */
  import Button from '../../ui/Button.svelte';
  import PlanNext from '../lesson/PlanNext.svelte';
  import { messages } from './messages.ts';

  let { isAtEnd, onwatch }: { isAtEnd: boolean; onwatch: () => void } = $props();
</script>

<div>
  {#if isAtEnd}<PlanNext />
  {:else}
    <p>{messages.current.demoAbout}</p>
    <Button variant="outlined" icon="play" onclick={onwatch}>{messages.current.watchDemo}</Button>
  {/if}
</div>

<style>
  div {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
    padding: var(--s2) var(--inset);
    background: color-mix(in srgb, var(--accent) 9%, transparent);
    font-size: var(--type);
  }
  p {
    flex: 1 1 150px;
    margin: 0;
  }
</style>
