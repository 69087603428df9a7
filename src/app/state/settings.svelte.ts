/** What the reader chose for this page: kept in this browser, no part of a session. */
import { isAudience, isEmbedded, isHandout } from './role.ts';
import { NARROW } from '../layout/room.ts';
import type { Language } from '../words/index.svelte.ts';
import { bringUpToDate } from '../session/storage-format.ts';
import { languageOfBrowser, speak } from '../words/index.svelte.ts';

export type Theme = 'abyss' | 'chart';

interface Kept {
  theme: Theme;
  language: Language;
  hasSingleKeys: boolean;
  isMotionReduced: boolean;
  isPlainConsole: boolean;
  /** Height of the dock as a share of the window; one who writes needs more of it. */
  dockShare: number;
  editorShare: number;
  isReaderFolded: boolean;
  /** The first visit is over: nobody asks again whether to begin. */
  hasLookedAround: boolean;
}

const KEY = 'kubarium.settings';

function initial(): Kept {
  const isLight = matchMedia('(prefers-color-scheme: light)').matches;
  const usual: Kept = {
    theme: isLight ? 'chart' : 'abyss',
    language: languageOfBrowser(),
    hasSingleKeys: true,
    isMotionReduced: matchMedia('(prefers-reduced-motion: reduce)').matches,
    isPlainConsole: matchMedia(NARROW).matches,
    dockShare: 0.28,
    editorShare: 0.44,
    isReaderFolded: false,
    hasLookedAround: false,
  };
  const asked = new URLSearchParams(location.search);
  return { ...usual, ...read(), ...only(asked) };
}

function read(): Partial<Kept> {
  try {
    bringUpToDate(localStorage);
    return JSON.parse(localStorage.getItem(KEY) ?? '{}') as Partial<Kept>;
  } catch {
    // A browser without storage, or an edited value: the usual settings do.
    return {};
  }
}

/** `?theme=chart&lang=zh` in the address: for links and for screenshots. */
function only(asked: URLSearchParams): Partial<Kept> {
  const theme = asked.get('theme');
  const language = asked.get('lang');
  return {
    ...(theme === 'abyss' || theme === 'chart' ? { theme } : {}),
    ...(language === 'en' || language === 'zh' ? { language } : {}),
  };
}

export const settings = $state<Kept>(initial());

export function applySettings(): void {
  const root = document.documentElement;
  root.dataset['theme'] = settings.theme;
  root.dataset['motion'] = settings.isMotionReduced ? 'reduced' : 'full';
  void speak(settings.language);
  const paper = getComputedStyle(root).getPropertyValue('--backdrop').trim();
  document.querySelector('meta[name=theme-color]')?.setAttribute('content', paper);
  // These were chosen by another page, or for paper.
  if (isAudience() || isEmbedded() || isHandout()) return;
  try {
    localStorage.setItem(KEY, JSON.stringify($state.snapshot(settings)));
  } catch {
    // Not being able to keep a setting is no reason to trouble anyone.
  }
}
