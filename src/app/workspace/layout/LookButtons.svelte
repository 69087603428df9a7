<script lang="ts">
  /** The buttons for the language and the theme. */
  import { settings, switchLanguage } from '../../state/settings.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { i18n } from '../../locales/i18n.svelte.ts';

  const isDark = $derived(settings.theme === 'abyss');
</script>

<Button type="button" lang={i18n.next.tag} label={i18n.next.buttonLabel} onclick={switchLanguage}>
  {i18n.next.button}
</Button>
<Button
  icon={isDark ? 'sun' : 'moon'}
  type="button"
  label={isDark ? i18n.current.themeToChart : i18n.current.themeToAbyss}
  onclick={() => (settings.theme = isDark ? 'chart' : 'abyss')}
/>
