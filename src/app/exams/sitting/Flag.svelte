<script lang="ts">
  /** The icon of a flagged task or question. */
  let { isSet = true }: { isSet?: boolean } = $props();
</script>

<svg viewBox="0 0 16 16" aria-hidden="true" class:set={isSet}>
  <path d="M3.5 14.500v-12h9l-2.200 3.250L12.500 9h-9" />
</svg>

<style>
  svg {
    flex: none;
    width: 14px;
    height: 14px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  svg.set {
    fill: var(--warning);
    stroke: var(--warning);
  }
</style>
