/** The page's messages in the chosen language. Switching the language keeps all other state. */
import type { PageMessages } from './en.ts';
import { en } from './en.ts';
import {
  fallbackLanguage,
  type Language,
  languages,
  type LessonLanguage,
  lessonLanguageFor,
  nextLanguage,
} from '../../lib/languages.ts';

const chosen = $state<{ language: Language }>({ language: fallbackLanguage });

/** The Chinese texts, loaded on first use so that English readers do not download them. */
let chinese = $state.raw<typeof import('./chinese.ts') | undefined>();
let wanted: Language = fallbackLanguage;

/** The English definitions, loaded when the first one is asked for. */
let meanings = $state.raw<Readonly<Record<string, string>> | undefined>();
let isLoadingMeanings = false;

async function loadMeanings(): Promise<void> {
  isLoadingMeanings = true;
  ({ meanings } = await import('./meanings.ts'));
}

/** The current language and its messages. They are reactive, so markup follows a switch. */
export const i18n = {
  get current(): PageMessages {
    return chosen.language === 'zh' && chinese !== undefined ? chinese.zh : en;
  },
  get language(): Language {
    return chosen.language;
  },
  /** The language in which to show the texts of lessons, challenges and exams. */
  get lessonLanguage(): LessonLanguage {
    return lessonLanguageFor(chosen.language);
  },
  /** The language's tag, for HTML and for dates. */
  get tag(): string {
    return languages[chosen.language].tag;
  },
  /** The language that the language button offers. */
  get next(): (typeof languages)[Language] {
    return languages[nextLanguage(chosen.language)];
  },
  /** The whole Chinese chunk while Chinese is chosen, for components with their own messages. */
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

/** Switches the language. Resolves once its texts have loaded. */
export async function setLanguage(language: Language): Promise<void> {
  wanted = language;
  if (language === 'zh') chinese ??= await import('./chinese.ts');
  if (wanted !== language) return;
  chosen.language = language;
  document.documentElement.lang = i18n.tag;
}
