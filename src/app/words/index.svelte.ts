/** The words of the page in the language chosen; a switch keeps everything else as it is. */
import type { Words } from './en.ts';
import { en } from './en.ts';

export type Language = 'en' | 'zh';

const chosen = $state<{ language: Language }>({ language: 'en' });

/** Fetched when it is first spoken: who reads English does without. */
let chinese = $state.raw<typeof import('./chinese.ts') | undefined>();
let wanted: Language = 'en';

/** The English definitions, loaded when the first one is asked for. */
let meanings = $state.raw<Readonly<Record<string, string>> | undefined>();
let isLoadingMeanings = false;

async function loadMeanings(): Promise<void> {
  isLoadingMeanings = true;
  ({ meanings } = await import('./meanings.ts'));
}

/** The dictionary of now: read in markup, it follows the switch. */
export const words = {
  get now(): Words {
    return chosen.language === 'zh' && chinese !== undefined ? chinese.zh : en;
  },
  get language(): Language {
    return chosen.language;
  },
  /** All of it, while the page speaks it: for what has words of its own. */
  get chinese(): typeof chinese {
    return chosen.language === 'zh' ? chinese : undefined;
  },
  /** Returns the one-sentence definition of a kind, role or component; empty if there is none yet. */
  meaning(term: string): string {
    if (!isLoadingMeanings) void loadMeanings();
    const known: typeof meanings = this.chinese?.meaningsInChinese ?? meanings;
    return known?.[term] ?? '';
  },
};

/** Kept when the page speaks it. */
export async function speak(language: Language): Promise<void> {
  wanted = language;
  if (language === 'zh') chinese ??= await import('./chinese.ts');
  if (wanted !== language) return;
  chosen.language = language;
  document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en';
}

export const languageOfBrowser = (): Language =>
  navigator.languages.some((each) => each.toLowerCase().startsWith('zh')) ? 'zh' : 'en';
