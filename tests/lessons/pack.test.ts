/** Lesson packs, lessons in one language, and their preview outside a clone. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parse, stringify } from 'yaml';
import { fromFragment } from '../../src/app/session/share.ts';
import { templateFiles } from '../../src/cli/lesson/author/lesson-template.ts';
import { previewServer } from '../../src/cli/lesson/author/preview-built.ts';
import { contentsOf, readerOf } from '../../src/cli/lesson/folder.ts';
import { bytesOf } from '../../src/kernel/bytes.ts';
import { checkLesson } from '../../src/lesson/check/check.ts';
import { createPack, readerOfPack, readPack, unpack } from '../../src/lesson/pack.ts';
import { moduleOf } from '../../src/lesson/page-parts.ts';
import { readLesson } from '../../src/lesson/read/index.ts';
import { sample, sampleWithChanges, withFile } from './fixture.ts';
import { quickGates } from './check-options.ts';

/** A pack as version 1 wrote it, with a lesson in Chinese only. Never change this file. */
const stored = readFileSync('tests/fixtures/pack-version-1.json', 'utf8');
const pack = JSON.parse(stored);
const builtIn = readerOf('lessons');

describe('a lesson in one language', () => {
  it('shows its text in both, and passes the check', () => {
    const [{ module }] = unpack(stored).lessons;
    expect(module.words.en.title).toBe('Deployment：增加一个副本');
    expect(module.words.zh).toEqual(module.words.en);
    expect(checkLesson(readerOfPack(pack), 'scale-web', quickGates).problems).toEqual([]);
  });

  it('cannot be in a built-in course', () => {
    const options = { ...quickGates, isBuiltIn: true };
    const { problems } = checkLesson(withFile('zh-CN.md', undefined), sample, options);
    expect(problems.map(({ cause }) => cause)).toContain(
      'a built-in lesson needs both en.md and zh-CN.md',
    );
  });

  it('can be a challenge, but no built-in challenge is', () => {
    const { challenges } = contentsOf('lessons');
    const textOf = (id) => new TextDecoder().decode(builtIn(`challenges/${id}.yaml`));
    expect(challenges.filter((id) => !/^title:\s.*\ben:.*\s.*\bzh:/ms.test(textOf(id)))).toEqual(
      [],
    );
    const [id] = challenges;
    const english = stringify(
      parse(textOf(id), (key, value) => (key === 'zh' ? undefined : value)),
    );
    const unfrozen = (path) => (path.startsWith('released/') ? undefined : builtIn(path));
    const read = (path) => (path === `challenges/${id}.yaml` ? bytesOf(english) : unfrozen(path));
    const { value, problems } = readLesson(read, id);
    expect(problems).toEqual([]);
    expect(value.words.zh).toEqual(readLesson(unfrozen, id).value.words.en);
  });
});

it("a teacher's wrong attempt needs no hint, but a built-in lesson's does", () => {
  const { read } = sampleWithChanges('lesson.yaml', [[', hint: deleted-it', '']]);
  expect(readLesson(read, sample).problems).toEqual([]);
  const { problems } = checkLesson(read, sample, { ...quickGates, isBuiltIn: true });
  expect(problems.map(({ cause }) => cause).join()).toMatch(/reject "\S+" needs a hint/);
});

describe('a pack', () => {
  it('gives the page the same lessons as the folder, without their prerequisites', () => {
    const ids = ['helm', contentsOf('lessons').challenges[0]];
    const made = createPack(builtIn, ids);
    const modules = unpack(JSON.stringify(made)).lessons.map(({ module }) => module);
    expect(modules).toEqual(ids.map((id) => moduleOf(readLesson(builtIn, id).value)));
    expect(made.files[`${modules[0].lesson.requires[0]}/lesson.yaml`]).toBe('');
  });

  it('carries an image description, and the check names the line of an invalid one', () => {
    const check = (description) => {
      const files = templateFiles('mine');
      const own = {
        ...files,
        'images.yaml': description,
        'web.yaml': files['web.yaml'].replace(/image: \S+/, 'image: teacher/web:1'),
        'lesson.yaml': files['lesson.yaml'].replace(
          'setup: {',
          "setup: {files: [images.yaml], run: ['standin -f images.yaml'], ",
        ),
      };
      const read = (path) =>
        own[path.replace('mine/', '')] ? bytesOf(own[path.replace('mine/', '')]) : undefined;
      const { problems } = checkLesson(
        readerOfPack(createPack(read, ['mine'])),
        'mine',
        quickGates,
      );
      return problems.map(({ cause }) => cause).join();
    };
    expect(check('image: teacher/web\nports: [80]\n')).toBe('');
    expect(check('image: teacher/web\nprots: [80]\n')).toContain('images.yaml, line 2');
  });

  const changed = (file, old, by) => {
    const path = `scale-web/${file}`;
    expect(pack.files[path]).toContain(old);
    return { files: { ...pack.files, [path]: pack.files[path].replace(old, by) } };
  };
  const withText = (text) => () => changed('zh-CN.md', '### done\n', `### done\n\n${text}\n`);

  it.each([
    ['a newer version', () => ({ version: 4 }), 'newer version'],
    ['an id that is a path', () => ({ lessons: ['../x'] }), 'must list the ids'],
    ['a missing lesson', () => ({ lessons: ['other'] }), 'file not found: other/lesson.yaml'],
    ['files that are no texts', () => ({ files: { a: 1 } }), 'must map paths to texts'],
    ['over 4 MB', () => ({ more: 'x'.repeat(2 ** 22) }), '4 MB'],
    ['HTML', withText('<script>alert(1)</script>'), 'HTML is not supported'],
    ['an image', withText('![a](https://example.com/a.png)'), 'images are not supported'],
    ['a script link', withText('[a](javascript:alert)'), 'must start with https://'],
    ['a huge step', withText('字\n\n'.repeat(5_000)), 'too long'],
    ['an unknown variable', () => changed('lesson.yaml', 'size(pods)', 'size(window)'), 'window'],
  ])('is refused with %s', (_, change, cause) => {
    expect(readPack(JSON.stringify({ ...pack, ...change() })).problem).toContain(cause);
  });
});

it('the preview serves each saved version of a lesson, and its replay links', async () => {
  const root = mkdtempSync(join(tmpdir(), 'kubarium-preview-'));
  const folder = join(root, 'lessons');
  mkdirSync(join(folder, 'mine'), { recursive: true });
  const files = templateFiles('mine');
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, 'mine', name), text);
  const server = previewServer('.', folder).listen(0, '127.0.0.1');
  onTestFinished(() => {
    server.close().closeAllConnections();
    rmSync(root, { recursive: true });
  });
  await once(server, 'listening');
  const get = (path) =>
    fetch(`http://127.0.0.1:${server.address().port}/${path}`, { redirect: 'manual' });

  expect(await (await get('')).text()).toContain('preview.js');
  const changes = (await get('preview-changes')).body.getReader();
  writeFileSync(join(folder, 'mine/en.md'), files['en.md'].replace(/^# .*/, '# A new title'));
  expect(new TextDecoder().decode((await changes.read()).value)).toContain('saved');
  const [file] = await (await get('packs.json')).json();
  expect(unpack(await (await get(file)).text()).lessons[0].entry.title.en).toBe('A new title');

  const link = (await get('replay/mine/rejects/too-many')).headers.get('location');
  expect(JSON.stringify(fromFragment(link.slice(1)).inputs)).toContain('--replicas=5');
});
