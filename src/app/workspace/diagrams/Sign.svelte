<script lang="ts">
  /** A tick, a cross or a ring in the colour of a tone, so that colour is not the only signal. */
  let { tone }: { tone: string } = $props();
</script>

<svg class={tone} viewBox="-6 -6 12 12">
  {#if tone === 'good'}<path d="M-4 .5-1.2 3.5 4-3.5" />
  {:else if tone === 'bad'}<path d="M-3.5-3.5 3.5 3.5M3.5-3.5-3.5 3.5" />
  {:else}<circle r="3" />{/if}
</svg>

<style>
  svg {
    flex: none;
    width: 0.9em;
    height: 0.9em;
    vertical-align: -0.08em;
    fill: none;
    stroke: var(--tone);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
