<script lang="ts">
  /** A Pod's name, cut in the middle if necessary, because its end tells it from its siblings. */
  let { name }: { name: string } = $props();

  const END_LENGTH = 5;
</script>

<b class="mono"><span class="cut">{name.slice(0, -END_LENGTH)}</span>{name.slice(-END_LENGTH)}</b>

<style>
  b {
    display: flex;
    align-items: baseline;
    min-width: 0;
    white-space: nowrap;
  }
</style>
