<script lang="ts" generics="Props extends Record<string, any>">
  /** Shows a component when its code has loaded, and passes the other properties on. Without `load`, it shows nothing. */
  import { afterFirstDownload } from './download-order.ts';
  import type { LazyComponent } from './lazy-component.ts';

  let {
    load,
    ...others
  }: { load: LazyComponent<Props> | undefined } & NoInfer<
    string extends keyof Props ? object : Props
  > = $props();
</script>

{#await load && afterFirstDownload(load) then loaded}
  {#if loaded}<loaded.default {...others as unknown as Props} />{/if}
{/await}
