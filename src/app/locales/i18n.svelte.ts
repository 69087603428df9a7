/** The page's messages in the chosen language. Switching the language keeps all other state. */
import {
  fallbackLanguage,
  type Language,
  languages,
  type LessonLanguage,
  lessonLanguageFor,
  nextLanguage,
} from '../../lib/languages.ts';
import { messages as page, type PageMessages } from './en/page.ts';
import { byLanguage, fileOf, type LocaleFiles, withFallback } from './fallback.ts';

/** The first picture needs these texts, so only the chosen translation is downloaded. */
const pageFiles = import.meta.glob<{ messages: unknown }>(['./*/page.ts', '!./en/page.ts']);

let chosen = $state.raw<{ language: Language; page: PageMessages }>({
  language: fallbackLanguage,
  page,
});
let wanted: Language = fallbackLanguage;

/** The definitions, loaded when the first one is asked for. */
let meanings = $state.raw<Translated<Readonly<Record<string, string>>> | undefined>();
let isLoadingMeanings = false;

async function loadMeanings(): Promise<void> {
  isLoadingMeanings = true;
  ({ meanings } = await import('./meanings.ts'));
}

/** The current language and its messages. They are reactive, so markup follows a switch. */
export const i18n = {
  get current(): PageMessages {
    return chosen.page;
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
  /** Returns the one-sentence definition of a kind, role or component; empty if there is none yet. */
  meaning(term: string): string {
    if (!isLoadingMeanings) void loadMeanings();
    return meanings?.current[term] ?? '';
  },
};

/** A feature's messages in each language. `current` follows the page's language. */
export type Translated<Messages> = Readonly<Record<Language | 'current', Messages>>;

/** Returns a feature's messages. All their languages load with the feature, so a switch does not wait for them. */
export function translated<Messages>(english: Messages, files: LocaleFiles): Translated<Messages> {
  const all = byLanguage(english, files);
  return {
    ...all,
    get current() {
      return all[chosen.language];
    },
  };
}

/** Switches the language. Resolves once its texts have loaded. */
export async function setLanguage(language: Language): Promise<void> {
  wanted = language;
  if (language === chosen.language) return;
  const file = await fileOf(pageFiles, language)?.();
  if (wanted !== language) return;
  chosen = { language, page: withFallback(page, file?.messages) };
  document.documentElement.lang = i18n.tag;
}
