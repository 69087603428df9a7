<script lang="ts">
  /** The buttons for the language and the theme, where the top bar is out of reach. */
  import { settings, switchLanguage } from '../state/settings.svelte.ts';
  import Icon from './Icon.svelte';
  import { i18n } from '../locales/i18n.svelte.ts';

  const isDark = $derived(settings.theme === 'abyss');
</script>

<button
  type="button"
  class="button"
  lang={i18n.next.tag}
  aria-label={i18n.next.buttonLabel}
  onclick={switchLanguage}
>
  {i18n.next.button}
</button>
<button
  type="button"
  class="button"
  aria-label={isDark ? i18n.current.themeToChart : i18n.current.themeToAbyss}
  onclick={() => (settings.theme = isDark ? 'chart' : 'abyss')}
>
  <Icon name={isDark ? 'sun' : 'moon'} />
</button>
