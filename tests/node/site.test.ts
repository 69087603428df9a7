/** The plain pages that `kubarium site` writes, with the real lessons. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { pageOptionsFor, writeSite } from '../../src/cli/commands/site.ts';
import { templateFiles } from '../../src/cli/lesson/author/lesson-template.ts';
import { LessonFolder } from '../../src/cli/lesson/folder.ts';
import { parseSiteAddress } from '../../src/cli/site/address.ts';
import { imageSize } from '../../src/cli/site/images.ts';
import { bytesOf } from '../../src/kernel/bytes.ts';
import { createPack } from '../../src/lesson/pack.ts';
import { plainText, sentencesIn } from '../../src/lesson/plain-text.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { lessonLanguages } from '../../src/lib/languages.ts';
import { picturedStep } from '../../tools/screenshots/pictured-step.ts';

const root = mkdtempSync(join(tmpdir(), 'kubarium-site-'));
afterAll(() => rmSync(root, { recursive: true }));
const built = join(root, 'built');
cpSync('public', built, { recursive: true });
mkdirSync(join(built, 'assets'));
for (const name of ['sw.js', 'licences.txt']) writeFileSync(join(built, name), '');
writeFileSync(
  join(built, 'index.html'),
  readFileSync('index.html', 'utf8')
    .replace(/<script type="module".*/, '')
    .replaceAll('="/', '="./'),
);

const lessons = new LessonFolder('lessons');
const ids = [...lessons.ids('lessons'), ...lessons.ids('challenges')].filter(
  (id) => !lessons.nameOf(lessons.locate(id)).startsWith('assignments/'),
);
const address = 'https://example.org/r&d/$&/';

function write(name: string, url?: string, packs = new Map<string, string>()): string[] {
  const folder = join(root, name);
  return writeSite(built, folder, packs, pageOptionsFor('lessons', folder, packs, url));
}
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const decode = (text: string) =>
  text.replaceAll(/&#(\d+);/g, (_, code) => String.fromCharCode(code));
const all = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].map(([, found]) => decode(found));
const textOf = (html: string) => decode(html.replaceAll(/<[^>]*>/g, ''));

/** Follows every link from the main page, and returns the pages by address. Throws at a broken link. */
function crawl(name: string): Map<string, string> {
  const pages = new Map<string, string>();
  const links = new Set([address]);
  for (const link of links) {
    const { origin, pathname, hash } = new URL(link);
    const url = origin + pathname;
    if (origin !== new URL(address).origin) continue;
    expect(url).toContain(address);
    const text = read(`${name}/${url.slice(address.length)}`.replace(/\/$/, '/index.html'));
    if (hash && url !== address) expect(text).toContain(`id="${hash.slice(1)}"`);
    if (!url.endsWith('/')) continue;
    pages.set(url, text);
    for (const href of all(text, /(?:href|src|"og:image" content)="([^"]*)"/g))
      links.add(new URL(href, url).href);
  }
  return pages;
}

/** Returns a pack with one English lesson, whose texts need care. */
function packWith(id: string): Map<string, string> {
  const { 'zh-CN.md': _, ...files } = templateFiles(id);
  const english = `${files['en.md'].replace('add a replica', '<b>"1 & 2"</b>')}\nDelete {one}.\n\n\`\`\`sh\ncat <<E\n  indented\nE\n\`\`\`\n`;
  const pack = createPack(
    (path) => {
      const text = { ...files, 'en.md': english }[path.replace(`${id}/`, '')];
      return text === undefined ? lessons.read(path) : bytesOf(text);
    },
    [id],
  );
  return new Map([['week 1.json', JSON.stringify(pack)]]);
}

describe('a site with an address', () => {
  let pages: Map<string, string>;
  beforeAll(() => {
    write('public', address);
    pages = crawl('public');
  }, 300_000);

  it('links to every page from the main page, and lists exactly those in the sitemap', () => {
    expect(pages.size).toBe(1 + lessonLanguages.length * (1 + ids.length));
    const sitemap = read('public/sitemap.xml');
    expect(all(sitemap, /<loc>(.*)<\/loc>/g).toSorted()).toEqual([...pages.keys()].toSorted());
    expect(sitemap).not.toMatch(/&(?!#)/);
    expect(existsSync(join(root, 'public/robots.txt'))).toBe(false);
  });

  it('gives each page its canonical address, a preview, and alternates that link back', () => {
    const alternatesIn = (html = '') => all(html, /"alternate" hreflang="[^"]+" href="(.*)"/g);
    for (const [url, html] of pages) {
      expect(all(html, /(?:"canonical" href|"og:url" content)="(.*)"/g)).toEqual([url, url]);
      expect(all(html, /"og:(title|type|image|description)" content="[^"]/g)).toHaveLength(4);
      const alternates = alternatesIn(html);
      if (url !== address) expect(alternates).toContain(url);
      for (const other of alternates) expect(alternatesIn(pages.get(other))).toEqual(alternates);
    }
  });

  it.each(lessonLanguages)('shows the whole recap in %s, and no hint or ending', (language) => {
    for (const id of ids) {
      const html = read(`public/learn/${language}/${id}/index.html`);
      const text = textOf(html);
      const { title, about, recap, steps, end } = readLesson(lessons.read, id).value!.words[
        language
      ];
      const commands = recap?.commands.flatMap(({ command, comment }) => [command, comment]) ?? [];
      const shown = [title, about, ...sentencesIn(recap?.blocks ?? []).map(plainText), ...commands];
      expect(
        shown.filter((part) => !text.includes(part)),
        id,
      ).toEqual([]);
      expect(html).toContain(`href="../../../?lang=${language}#lesson=${id}"`);
      expect(html.replaceAll(/<code>.*?<\/code>/gs, '')).not.toMatch(/<script|`|\*\*|\]\(|\{\w+\}/);
      if (recap !== undefined) continue;
      const help = Object.values(steps).flatMap(({ hints, done }) => [
        done,
        ...Object.values(hints),
      ]);
      const hidden = sentencesIn([end, ...help].flat()).map(plainText);
      expect(
        hidden.filter((part) => text.includes(part)),
        id,
      ).toEqual([]);
    }
  });
});

it('writes pages without an address, also for a pack in one language', () => {
  write('plain', undefined, packWith('own'));
  const pages = crawl('plain');
  expect([...pages.values()].filter((html) => /"canonical"|"og:/.test(html))).toEqual([]);
  expect(existsSync(join(root, 'plain/sitemap.xml'))).toBe(false);
  expect(read('plain/learn/zh/index.html')).toContain('learn/en/own/" lang="en"');
  const text = textOf(read('plain/learn/en/own/index.html'));
  for (const part of ['<b>"1 & 2"</b>', 'Delete ….', '\n  indented']) expect(text).toContain(part);
});

it("keeps the address and the packs' pages in a later run, and deletes a removed lesson's", () => {
  write('again', address, packWith('old'));
  const before = crawl('again');
  write('again');
  expect(crawl('again')).toEqual(before);
  write('again', 'https://example.org/', packWith('new'));
  expect(existsSync(join(root, 'again/learn/en/old'))).toBe(false);
  expect(read('again/sitemap.xml')).toContain('https://example.org/learn/en/new/');
  expect(read('again/robots.txt')).toContain('Sitemap: https://example.org/sitemap.xml');
});

it("neither replaces nor deletes a teacher's files", () => {
  const own = ['learn/en/index.html', 'sitemap.xml', 'robots.txt', 'learn/en/notes/index.html'];
  mkdirSync(join(root, 'own/learn/en/notes'), { recursive: true });
  for (const path of own) writeFileSync(join(root, 'own', path), 'mine');
  expect(write('own', 'https://example.org/')).toEqual(own.slice(0, 3));
  writeSite(built, join(root, 'own'));
  expect(existsSync(join(root, 'own/learn/zh'))).toBe(false);
  for (const path of own) expect(read(`own/${path}`)).toBe('mine');
});

describe("the lessons' pictures", () => {
  const pictures = join(root, 'pictures');
  const picture = join(pictures, 'zh/probes.webp');
  mkdirSync(join(pictures, 'zh'), { recursive: true });
  let options: ReturnType<typeof pageOptionsFor>;
  function writeWith(name: string, file: string): void {
    cpSync(file, picture);
    options ??= { ...pageOptionsFor('lessons', root, new Map(), address), pictures };
    writeSite(built, join(root, name), new Map(), options);
  }

  it('shows a picture with its size and a description, also as the link preview', () => {
    const file = 'docs/images/zh/lesson.webp';
    writeWith('shown', file);
    const html = read('shown/learn/zh/probes/index.html');
    const [path] = all(
      html,
      /src="(?:\.\.\/)+(.*)" alt="[^"]*探针[^"]*" width="1024" height="640"/g,
    );
    expect(readFileSync(join(root, 'shown', path)).equals(readFileSync(file))).toBe(true);
    expect(all(html, /"og:image(?::width)?" content="(.*)"/g)).toEqual([address + path, '1024']);

    const without = read('shown/learn/en/probes/index.html');
    expect(without).not.toContain('class="picture"');
    expect(without).toMatch(/"og:image" content=".*\.png">\n.*"1366">\n.*"650"/);
  });

  it("replaces a changed picture, and deletes it with the pages, but not a teacher's", () => {
    const stored = () =>
      readdirSync(join(root, 'updated/learn/zh')).filter((name) => name.endsWith('.webp'));
    writeWith('updated', 'docs/images/zh/lesson.webp');
    const before = stored();
    writeWith('updated', 'docs/images/zh/board.webp');
    expect(stored()).toHaveLength(1);
    expect(stored()).not.toEqual(before);
    writeFileSync(join(root, 'updated/learn/zh/site-map.webp'), 'mine');
    writeSite(built, join(root, 'updated'));
    expect(stored()).toEqual(['site-map.webp']);
  });

  it('names a file that is not an image, and writes nothing', () => {
    expect(() => writeWith('damaged', 'LICENSE')).toThrow('probes.webp is not a PNG');
    expect(existsSync(join(root, 'damaged'))).toBe(false);
  });

  it('reads the size of a WebP file without its extended header', () => {
    const file = readFileSync('docs/images/en/lesson.webp');
    const simple = Buffer.concat([file.subarray(0, 12), file.subarray(file.indexOf('VP8 '))]);
    expect(imageSize(simple)).toEqual({ width: 1024, height: 640 });
  });

  it.each(lessonLanguages)('has none in %s for a challenge or a removed lesson', (language) => {
    const allowed = new Set(lessons.ids('lessons').map((id) => `${id}.webp`));
    const names = readdirSync(`docs/images/lessons/${language}`);
    expect(names.filter((name) => !allowed.has(name))).toEqual([]);
  });

  it.each([
    ['nodes nodes nodes diagram', 1],
    ['diagram nodes nodes your-turn', 0],
    ['nodes your-turn diagram nodes', 0],
    ['diagram', -1],
  ])('of the steps "%s", shows step %i', (names, index) => {
    const steps = names
      .split(' ')
      .map((id) => ({ id, subject: { show: id === 'diagram' ? id : 'nodes' } }) as const);
    expect(picturedStep(steps)).toBe(index);
  });
});

it.each([
  ['https://example.org', 'https://example.org/'],
  ['https://example.org/a/b', 'https://example.org/a/b/'],
  ['https://example.org/a/', 'https://example.org/a/'],
  ['HTTP://Example.org:8080/课 1//', 'http://example.org:8080/%E8%AF%BE%201/'],
])('reads the address %s as %s', (given, expected) => {
  expect(parseSiteAddress(given)).toBe(expected);
});

it.each([
  ['', 'must start with https://'],
  ['example.org/k', 'must start with https://'],
  ['ftp://example.org', 'must start with https://'],
  ['https://', 'not a valid address'],
  ['https:///k', 'not a valid address'],
  ['https://jane:pw@example.org', 'no user name'],
  ['https://example.org/?lang=zh', 'no ? or #'],
  ['https://example.org/#lessons', 'no ? or #'],
  ['https://example.org/index.html', 'not a file'],
])('refuses the address "%s"', (given, message) => {
  expect(() => parseSiteAddress(given)).toThrow(message);
});
