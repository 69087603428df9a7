<script lang="ts">
  /** A sample of a colour of the chart. */
  let { colour }: { colour: string } = $props();
</script>

<i style:background={colour}></i>

<style>
  i {
    display: inline-block;
    width: 0.8em;
    height: 0.8em;
    margin-right: var(--s1);
    border: 1px solid var(--quiet);
    border-radius: 2px;
  }
</style>
