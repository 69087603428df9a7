/** The languages of Kubarium. The page's texts are in `app/locales`, in a folder for each. */

interface LanguageFacts {
  /** The language's own name. */
  readonly name: string;
  /** The BCP 47 tag, for HTML's `lang`, for dates, and as the name of a lesson's Markdown file. */
  readonly tag: string;
  /** The text and the accessible name of the button that switches to this language. */
  readonly button: string;
  readonly buttonLabel: string;
}

/** The keys are ISO 639 codes. Settings and addresses store them. */
export const languages = {
  en: { name: 'English', tag: 'en', button: 'EN', buttonLabel: 'EN: switch to English' },
  zh: { name: '中文', tag: 'zh-CN', button: '中文', buttonLabel: '切换到简体中文' },
} as const satisfies Record<string, LanguageFacts>;

export type Language = keyof typeof languages;

export const languageCodes = Object.keys(languages) as readonly Language[];

/** The language that is shown where a translation is missing. */
export const fallbackLanguage = 'en' satisfies Language;

export const isLanguage = (value: unknown): value is Language =>
  languageCodes.includes(value as Language);

/** Returns the language that the language button switches to. */
export const nextLanguage = (language: Language): Language =>
  languageCodes[languageCodes.indexOf(language) + 1] ?? fallbackLanguage;

/** Returns the first of a browser's languages that has a translation, even if English precedes it. */
export const preferredLanguage = (tags: readonly string[]): Language =>
  tags
    .map((tag) => tag.toLowerCase().split(/[-_]/)[0])
    .filter(isLanguage)
    .find((code) => code !== fallbackLanguage) ?? fallbackLanguage;

/** The languages that the formats of lessons, challenges and exams have. */
export const lessonLanguages = ['en', 'zh'] as const satisfies readonly Language[];

export type LessonLanguage = (typeof lessonLanguages)[number];

/** Returns the language in which a reader of `language` gets lessons. */
export const lessonLanguageFor = (language: Language | undefined): LessonLanguage =>
  lessonLanguages.find((code) => code === language) ?? fallbackLanguage;

/** Returns the second language of a bilingual text. */
export const otherLessonLanguage = (language: LessonLanguage): LessonLanguage =>
  lessonLanguages.find((code) => code !== language) ?? language;
