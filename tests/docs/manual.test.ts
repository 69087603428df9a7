/** The built manual: its links, its translations, its search, and the page's links into it. */
import { readdirSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { buildManual } from '../../build/manual/build-manual.ts';
import { createSearch } from '../../build/manual/client/search-index.ts';
import { navigationOf } from '../../build/manual/navigation.ts';
import { sectionsOf } from '../../build/manual/sections.ts';
import { readSources } from '../../build/manual/sources.ts';
import { messages as englishHelp } from '../../src/app/locales/en/help.ts';
import { messages as chineseHelp } from '../../src/app/locales/zh/help.ts';
import {
  manualAddress,
  type ManualTarget,
  type ManualTopic,
  manualTopics,
} from '../../src/app/route/manual.ts';
import {
  formatLink,
  noteTarget,
  splitAtLinks,
} from '../../src/app/workspace/console/note-links.ts';
import { lessonLanguages } from '../../src/lib/languages.ts';
import { noteTexts } from '../../src/lib/notes/catalogue.ts';
import { formatNote } from '../../src/lib/notes/format.ts';
import { declarations } from './declarations.ts';

const sources = readSources('.');
const files = await buildManual(process.cwd());
const pages = [...files.keys()].filter((path) => path.endsWith('.html'));
const read = (path: string): string => String(files.get(path));
const valuesOf = (attribute: string, path: string): string[] =>
  [...read(path).matchAll(new RegExp(` (?:${attribute})="([^"]*)"`, 'g'))].map(
    ([, value]) => value,
  );
const markdownIn = (folder: string): string[] =>
  readdirSync(folder).filter((name) => name.endsWith('.md'));

function exists(address: string, from: string): boolean {
  const [name, anchor] = decodeURI(address).split('#');
  const path = name === '' ? from : posix.join(posix.dirname(from), name);
  if (['../index.html', '../licences.txt', '../favicon.svg'].includes(path)) return true;
  return files.has(path) && (anchor === undefined || read(path).includes(` id="${anchor}"`));
}

test('every address is relative, and leads to a file and an anchor', () => {
  expect(pages).toEqual(expect.arrayContaining(['index.html', 'zh/lessons-format.html']));
  const broken = pages.flatMap((page) =>
    valuesOf('href|src', page)
      .filter((address) => !/^https?:/.test(address))
      .filter((address) => address.startsWith('/') || !exists(address, page))
      .map((address) => `${page}: ${address}`),
  );
  expect(broken).toEqual([]);
});

test('no page has an anchor twice', () => {
  const repeated = pages.flatMap((page) =>
    valuesOf('id', page)
      .filter((id, at, ids) => ids.indexOf(id) < at)
      .map((id) => `${page}#${id}`),
  );
  expect(repeated).toEqual([]);
});

test.each(['README.md', 'README.zh-CN.md'])('the navigation in %s has every page', (file) => {
  const names = navigationOf(sources.get(file)!, sources).flatMap(({ links }) =>
    links.map(({ name }) => name),
  );
  expect(markdownIn('docs').filter((name) => !names.includes(name.replace(/md$/, 'html')))).toEqual(
    [],
  );
});

test.each([
  ['README.zh-CN.md', 'README.md'],
  ...markdownIn('docs/zh').map((name) => [`docs/zh/${name}`, `docs/${name}`]),
])('%s has the headings of %s', (...pair) => {
  const [chinese, english] = pair.map((file) =>
    sectionsOf(sources.get(file)!).map(({ tag }) => tag),
  );
  expect(chinese).toEqual(english);
});

test('only an untranslated page says that it is in English', () => {
  expect(read('zh/settings.html')).toMatch(/class="untranslated".*\s*<article lang="en">/);
  for (const page of ['zh/using.html', 'en/settings.html'])
    expect(read(page)).not.toContain('class="untranslated"');
});

test.each(lessonLanguages)('each topic, note and program has its section in %s', (language) => {
  const { noEffect: _, ...notes } = noteTexts;
  const targets: ManualTarget[] = [
    ...(Object.keys(manualTopics) as ManualTopic[]),
    ...Object.values(notes).map((text) => noteTarget(text)!),
    // A command without any simulated option has no entry.
    ...declarations.filter(({ name }) => name !== 'commandSettings'),
  ];
  const addresses = targets.map((target) => manualAddress(target, language));
  expect(addresses.filter((address) => !exists(posix.relative('manual', address), '.'))).toEqual(
    [],
  );
});

test('a note leads to its program, its feature, or the topic of the message that it quotes', () => {
  const setting = { kind: 'flag', setting: '--v', program: 'kube-proxy' };
  expect(noteTarget(formatNote('noEffect', setting))).toEqual({ program: 'kube-proxy' });
  expect(noteTarget(noteTexts.githubProxy)).toEqual({ feature: 'the-internet-and-the-browser' });
  const message = formatNote('npmInstead', { name: 'yarn' });
  expect(noteTarget(formatNote('buildLimit', { message }))).toBe('npm');
  expect(noteTarget('Kubarium is running')).toBeUndefined();
});

test('the plain console shows only links into the manual', () => {
  const link = { address: manualAddress('lesson', 'zh'), label: 'Manual' };
  expect(splitAtLinks(`note ${formatLink(link.address, link.label)}`)).toEqual({
    text: 'note ',
    links: [link],
  });
  expect(splitAtLinks(formatLink('https://example.org/', 'Manual')).links).toEqual([]);
});

async function searchOf(page: string) {
  const addresses = new Set(valuesOf('data-entries', page)[0].split(' '));
  return createSearch([...addresses].flatMap((address) => JSON.parse(read(address.slice(3)))));
}
const searches = { en: await searchOf('en/home.html'), zh: await searchOf('zh/home.html') };

test.each([
  ['en', 'kubectl drain', 'simplified.html#kubectl-drain'],
  ['en', '--url', 'hosting.html'],
  ['en', 'Kube-Proxy', 'settings.html#program-kube-proxy'],
  ['en', 'homew', 'teaching.html#mark-homework'],
  ['en', 'homwork', 'teaching.html#mark-homework'],
  ['zh', '怎么批改作业？', 'teaching.html#mark-homework'],
  ['zh', 'ＳＣＯＲＭ', 'teaching.html#put-lessons-into-a-learning-platform'],
  ['zh', '高可用', 'high-availability.html'],
  ['zh', 'kubectl drain', 'simplified.html#kubectl-drain'],
] as const)(
  'a search in %s for "%s" has %s among its first three results',
  (language, query, wanted) => {
    const found = searches[language](query).results.map(({ address }) => address);
    expect(found.slice(0, 3)).toContainEqual(expect.stringContaining(wanted));
    expect(found.filter((address) => !exists(address, `${language}/home.html`))).toEqual([]);
  },
);

test.each([
  ['en', 'stuck', 'help.html#im-stuck'],
  ['en', 'save progress', 'using.html#your-stored-work'],
  ['en', 'paste', 'terminal.html#copy-and-paste'],
  ['en', 'anchor', 'legend.html#the-node-view'],
  ['en', 'water', 'legend.html#the-node-view'],
  ['en', 'dashed', 'legend.html#'],
  ['en', 'undo', 'using.html#rewind-and-undo'],
  ['zh', '保存进度', 'using.html#your-stored-work'],
  ['zh', '粘贴', 'terminal.html#copy-and-paste'],
  ['zh', '锚', 'legend.html#the-node-view'],
] as const)('the first result in %s for a learner’s "%s" is %s', (language, query, wanted) => {
  expect(searches[language](query).results[0].address).toContain(wanted);
});

test.each([
  ['en', englishHelp],
  ['zh', chineseHelp],
])('the legend in %s has each line of the help dialog’s', (language, help) => {
  const lines = Object.keys(help).filter((key) => /^legend./.test(key));
  expect(lines.filter((key) => !read(`${language}/legend.html`).includes(help[key]))).toEqual([]);
  expect(lines.length).toBeGreaterThan(10);
});

test('a search for signs alone finds nothing', () => {
  expect(searches.en('(*\\').results).toEqual([]);
});

test('an untranslated page is the first result for its Chinese name', () => {
  expect(searches.zh('简化之处').results[0].address).toBe('simplified.html');
});
