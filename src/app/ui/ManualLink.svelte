<script lang="ts">
  /** A link into the manual, in the page's language. A new tab keeps the simulation running. */
  import { i18n } from '../locales/i18n.svelte.ts';
  import { manualAddress, type ManualTarget } from '../route/manual.ts';

  let { to, text }: { to: ManualTarget; text?: string } = $props();
</script>

<a href={manualAddress(to, i18n.lessonLanguage)} target="_blank" rel="noopener">
  {text ?? i18n.current.manual}
</a>

<style>
  a {
    color: var(--accent);
    text-underline-offset: 3px;
  }
</style>
