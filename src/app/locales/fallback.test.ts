import { describe, expect, it } from 'vitest';
import { languageCodes } from '../../lib/languages.ts';
import { byLanguage, type Translation } from './fallback.ts';

describe('the fallback to English', () => {
  const english = {
    title: 'Probes',
    unit: 's',
    count: (n: number) => `${n} Pods`,
    states: { on: 'On', off: 'Off' },
    steps: ['one', 'two'],
  };
  const withChinese = (messages: Translation<typeof english>) =>
    byLanguage(english, { '../locales/zh/probes.ts': { messages } });

  it('replaces a missing file', () => {
    expect(byLanguage(english, { './en/probes.ts': { messages: english } }).zh).toEqual(english);
  });

  it('fills missing keys at any depth, and leaves English unchanged', () => {
    const { en, zh } = withChinese({ title: '探针', states: { on: '开' } });
    expect(zh).toEqual({ ...english, title: '探针', states: { on: '开', off: 'Off' } });
    expect([en.title, en.states.on]).toEqual(['Probes', 'On']);
  });

  it('keeps a translated function, an empty text and a shorter list', () => {
    const { zh } = withChinese({ count: (n) => `${n} 个 Pod`, unit: '', steps: ['一'] });
    expect([zh.count(2), zh.unit, zh.steps]).toEqual(['2 个 Pod', '', ['一']]);
  });
});

describe('the folders of the languages', () => {
  const files = import.meta.glob<{ messages?: unknown }>(['./*/*.ts', '!./*/monaco.ts'], {
    eager: true,
  });
  const keysOf = (value: unknown, path: string): string[] =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.entries(value).flatMap(([key, inner]) => keysOf(inner, `${path} ${key}`))
      : [path];
  const keysIn = (language: string): string[] =>
    Object.entries(files).flatMap(([path, { messages }]) => {
      const [, folder, name = ''] = path.split('/');
      return folder === language ? keysOf(messages, name) : [];
    });

  it('match the list of languages', () => {
    expect(new Set(Object.keys(files).map((path) => path.split('/')[1]))).toEqual(
      new Set(languageCodes),
    );
  });

  it('have every English file and key in Chinese', () => {
    const [english, chinese] = [keysIn('en'), new Set(keysIn('zh'))];
    expect(english).toContain('help.ts helpTitle');
    expect(english.filter((key) => !chinese.has(key))).toEqual([]);
  });
});
