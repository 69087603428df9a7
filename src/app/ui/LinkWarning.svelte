<script lang="ts">
  /** The warning beside a button that copies a link. It is absent if anyone can open the link. */
  import { linkMessages, linkWarning } from './link-warning.ts';
  import ManualLink from './ManualLink.svelte';

  const warning = $derived(linkWarning());
</script>

{#if warning}
  <p class="link-warning">
    {warning}
    <ManualLink to="hosting" text={linkMessages.current.hosting} />
  </p>
{/if}

<style>
  p {
    margin: var(--s1) 0;
    color: var(--warning);
    font-size: var(--type);
  }
</style>
