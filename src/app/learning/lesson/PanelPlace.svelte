<script lang="ts">
  /** The line below a panel's title: the way back, and a position such as "Drill 2 of 5". */
  import Icon from '../../ui/Icon.svelte';

  let {
    back,
    position,
    onback,
  }: { back: string; position?: string | undefined; onback: () => void } = $props();
</script>

<div class="place">
  <button class="course" onclick={onback}><Icon name="left" /><span>{back}</span></button>
  {#if position}<span class="number">{position}</span>{/if}
</div>

<style>
  .place {
    display: flex;
    align-items: center;
    gap: 10px;
    color: var(--quiet);
    font-size: var(--type);
    white-space: nowrap;
  }
  .course {
    display: flex;
    align-items: center;
    gap: 2px;
    min-width: 24px;
    min-height: 24px;
    margin-left: -5px;
  }
  .course:hover {
    color: var(--ink);
    text-decoration: underline;
  }
  .course :global(svg) {
    width: 16px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .number::before {
    content: '·';
    margin-right: 10px;
  }
</style>
