<script lang="ts">
  /** Says where to send a bug report. Shows nothing if the site names no address. */
  import { onMount } from 'svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';
  import { bugAddress, refreshBugAddress } from '../../session/bug-address.svelte.ts';

  const address = $derived(bugAddress());
  onMount(() => void refreshBugAddress());
</script>

{#if address}
  <p>
    {i18n.current.sendBugReportTo}
    <a href={address.href} target="_blank" rel="noopener noreferrer">{address.text}</a>
  </p>
{/if}

<style>
  a {
    color: var(--accent);
    overflow-wrap: anywhere;
  }
</style>
