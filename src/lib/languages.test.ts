import { expect, it } from 'vitest';
import {
  isLanguage,
  type Language,
  languageCodes,
  lessonLanguageFor,
  nextLanguage,
  preferredLanguage,
} from './languages.ts';

it('the language button reaches every language, and then the first again', () => {
  expect(languageCodes.map(nextLanguage)).toEqual([...languageCodes.slice(1), languageCodes[0]]);
});

it('accepts only the codes in the list', () => {
  expect(['zh', 'zh-CN', 'constructor', '', null].filter(isLanguage)).toEqual(['zh']);
});

it.each([
  [['en-US', 'ZH-tw'], 'zh'],
  [['tlh', 'en-GB'], 'en'],
  [[], 'en'],
])('a browser with the languages %j gets %s', (tags, language) => {
  expect(preferredLanguage(tags)).toBe(language);
});

it('lessons are in English for a language that they lack', () => {
  expect((['zh', 'tlh', undefined] as Language[]).map(lessonLanguageFor)).toEqual([
    'zh',
    'en',
    'en',
  ]);
});
