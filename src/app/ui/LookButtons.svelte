<script lang="ts">
  /** The buttons for the language and the theme, where the top bar is out of reach. */
  import { settings } from '../state/settings.svelte.ts';
  import Icon from './Icon.svelte';
  import { i18n } from '../words/index.svelte.ts';

  const isDark = $derived(settings.theme === 'abyss');
</script>

<button
  type="button"
  class="button"
  lang={settings.language === 'en' ? 'zh' : 'en'}
  aria-label={i18n.current.languageLabel}
  onclick={() => (settings.language = settings.language === 'en' ? 'zh' : 'en')}
>
  {i18n.current.language}
</button>
<button
  type="button"
  class="button"
  aria-label={isDark ? i18n.current.themeToChart : i18n.current.themeToAbyss}
  onclick={() => (settings.theme = isDark ? 'chart' : 'abyss')}
>
  <Icon name={isDark ? 'sun' : 'moon'} />
</button>
