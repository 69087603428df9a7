/** The script of the manual's pages. They are also readable without it. */
import '../../../src/app/ui/theme.css';
import '../../../src/app/ui/fonts.css';
import './manual.css';
import { connectSearch } from './search-field.ts';

/** Returns the theme that the reader chose in Kubarium, or else the system's. */
function preferredTheme(): string {
  try {
    const { theme } = JSON.parse(localStorage.getItem('kubarium.settings') ?? '{}');
    if (theme === 'abyss' || theme === 'chart') return theme;
  } catch {
    // The storage is blocked or damaged.
  }
  return matchMedia('(prefers-color-scheme: light)').matches ? 'chart' : 'abyss';
}

function applyTheme(): void {
  document.documentElement.dataset['theme'] = preferredTheme();
}

/** Points the language switch at the section that the address names. */
function updateLanguageLinks(): void {
  const section = document.querySelector(':target')?.closest('[id]:not(span)');
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a.language'))
    link.hash = section?.id ?? '';
}

applyTheme();
addEventListener('storage', applyTheme);
addEventListener('load', updateLanguageLinks);
addEventListener('hashchange', updateLanguageLinks);
addEventListener('DOMContentLoaded', () => {
  document.querySelectorAll<HTMLElement>('.search').forEach(connectSearch);
  const current = document.querySelector<HTMLElement>('.pages > div [aria-current]');
  if (current && current.offsetTop > innerHeight * 0.7)
    current.closest('nav')?.scrollTo(0, current.offsetTop - innerHeight / 2);
});
