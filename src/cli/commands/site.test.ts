import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { listManualPages, manualSignature } from '../site/manual-files.ts';
import { bugAddressIn, writeSite } from './site.ts';

const root = mkdtempSync(join(tmpdir(), 'kubarium-site-'));
afterAll(() => rmSync(root, { recursive: true }));

function folderWith(name, files) {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name, path)), { recursive: true });
    writeFileSync(join(root, name, path), text);
  }
  return join(root, name);
}

const page = readFileSync('index.html', 'utf8');
const built = folderWith('built', {
  'index.html': page,
  'sw.js': 'new',
  'packs.json': '[]',
  'assets/new.js': 'new',
  'assets/new.js.map': 'a map',
  'licences.txt': 'credits',
  'manual/index.html': manualSignature,
  'manual/en/using.html': `${manualSignature}new`,
  'manual/zh/using.html': `${manualSignature}<link rel="canonical" href="../en/using.html">`,
});

it("updates a site, and keeps the teacher's files and the earlier assets", () => {
  const site = join(root, 'www/k');
  writeSite(built, site, new Map([['week 1.json', 'one']]));
  folderWith('www/k', { 'sw.js': 'old', 'assets/old.js': 'old', 'class.json': 'mine' });
  writeSite(built, site, new Map([['two.json', 'two']]));
  const files = [
    'sw.js',
    'assets/new.js',
    'assets/old.js',
    'class.json',
    'week 1.json',
    'packs.json',
  ];
  const texts = files.map((file) => readFileSync(join(site, file), 'utf8'));
  expect(texts).toEqual(['new', 'new', 'old', 'mine', 'one', '["week%201.json","two.json"]\n']);
});

it('copies the licences and the source maps', () => {
  const site = join(root, 'whole');
  writeSite(built, site);
  expect(readFileSync(join(site, 'licences.txt'), 'utf8')).toBe('credits');
  expect(readFileSync(join(site, 'assets/new.js.map'), 'utf8')).toBe('a map');
});

it('finds the address for bug reports of an earlier run, and refuses a damaged one', () => {
  const site = join(root, 'reports');
  expect(bugAddressIn(site)).toBeUndefined();
  writeSite(built, site, new Map(), undefined, 'it@example.org');
  expect(bugAddressIn(site)).toBe('it@example.org');
  folderWith('reports', { 'bug-reports.json': '{"address": "room 12"}' });
  expect(() => bugAddressIn(site)).toThrow('has no valid address');
});

it("updates the manual, and keeps a teacher's pages in its folder", () => {
  const site = folderWith('own', {
    'manual/index.html': 'mine',
    'manual/lab.html': 'mine',
    'manual/en/using.html': `${manualSignature}old`,
  });
  expect(writeSite(built, site)).toEqual(['manual/index.html']);
  const texts = ['index', 'lab', 'en/using'].map((name) =>
    readFileSync(join(site, `manual/${name}.html`), 'utf8'),
  );
  expect(texts).toEqual(['mine', 'mine', `${manualSignature}new`]);
});

it("lists the manual's pages for the sitemap, without the untranslated copies", () => {
  expect(listManualPages(built)).toEqual(['manual/en/using.html', 'manual/index.html']);
});

it('refuses to overwrite another page', () => {
  const site = folderWith('school', { 'index.html': '<title>Our school</title>' });
  expect(() => writeSite(built, site)).toThrow("is not Kubarium's page");
  expect(readFileSync(join(site, 'index.html'), 'utf8')).toContain('Our school');
});
