/** Finding lessons by id, in folders by course and in a teacher's flat folder. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { run } from '../../src/cli/commands/lesson.ts';
import { templateFiles } from '../../src/cli/lesson/author/lesson-template.ts';
import { createLesson } from '../../src/cli/lesson/author/new-lesson.ts';
import { loadLesson } from '../../src/cli/lesson/author/playthrough.ts';
import { contentsOf, LessonFolder } from '../../src/cli/lesson/folder.ts';
import { createPack, readPack } from '../../src/lesson/pack.ts';
import { readCourse, readLesson } from '../../src/lesson/read/index.ts';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'kubarium 课程-'));
  return () => rmSync(root, { recursive: true });
});

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

function writeLesson(path: string, id: string, edit = (yaml: string): string => yaml): void {
  for (const [name, text] of Object.entries(templateFiles(id)))
    write(`${path}/${name}`, name === 'lesson.yaml' ? edit(text) : text);
}

/** Runs `kubarium lesson` on the folder. */
async function lesson(...positional: string[]): Promise<{ status: number; printed: string }> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  onTestFinished(() => log.mockRestore());
  const status = await run({ positional, flags: { folder: root } });
  return { status, printed: log.mock.calls.join('\n') };
}

describe("a lesson in a course's folder", () => {
  const path = '01-course/02-scaling';
  beforeEach(() => writeLesson(path, 'mine'));

  it.for(['id: mine\r', '"id": "mine" # quoted'])('is found by %j', (line) => {
    writeLesson(path, 'mine', (yaml) => yaml.replace(/^id: .*/m, line));
    expect(contentsOf(root).lessons).toEqual(['mine']);
    expect(loadLesson(root, 'mine').lesson.id).toBe('mine');
  });

  it.for(['/', '\\'])('can be named by a path with %s', async (separator) => {
    await lesson('sync', `${root}/${path}/`.replaceAll('/', separator));
    expect(readFileSync(join(root, path, 'lesson.lock.json'), 'utf8')).toContain('"title"');
  });

  it('has its problems reported with the paths on disk', async () => {
    rmSync(join(root, path, 'web.yaml'));
    const { printed } = await lesson('check', 'mine');
    expect(printed).toContain(`${join(root, path, 'lesson.yaml')}:`);
    expect(printed).toContain(`file not found: ${path}/web.yaml`);
  });

  it('is reported under the name of its folder if it has no valid id', async () => {
    write(`${path}/lesson.yaml`, 'id: [');
    expect((await lesson('check')).printed).toContain(`${join(root, path, 'lesson.yaml')}:1:`);
  });

  it('cannot share its id, and the error names both files', async () => {
    expect(() => createLesson(root, 'mine')).toThrow('already has a lesson with the id "mine"');
    writeLesson('copy', 'mine');
    const error = `${join(root, path, 'lesson.yaml')}:1: copy/lesson.yaml also has the id "mine"`;
    expect(() => loadLesson(root, 'mine')).toThrow(error);
    expect(await lesson('check', 'mine')).toEqual({
      status: 1,
      printed: expect.stringContaining(error),
    });
  });
});

describe("a teacher's flat folder", () => {
  beforeEach(() => {
    writeLesson(
      'mine',
      'mine',
      (yaml) => `${yaml.replace(/^requires:.*/m, '')}\nrequires: [nobody-lives-here]\n`,
    );
    cpSync('lessons/challenges/nobody-opens.yaml', join(root, 'broken/fault.yaml'));
    write('courses/week.yaml', 'id: week\ntitle: {en: Week}\nlessons: [nobody-lives-here, mine]\n');
  });

  it('lists only its own entries, which can refer to built-in lessons', () => {
    expect(contentsOf(root)).toEqual({
      lessons: ['mine'],
      challenges: ['fault'],
      courses: ['week'],
    });
    const { value } = readCourse(new LessonFolder(root, 'lessons').read, 'week');
    expect(value?.lessons.map(({ id }) => id)).toEqual(['nobody-lives-here', 'mine']);
  });

  it('is packed with the paths of version 1, also together with a built-in lesson', () => {
    const ids = ['mine', 'fault', 'cut-off'];
    const pack = createPack(new LessonFolder(root, 'lessons').read, ids);
    expect(Object.keys(pack.files)).toEqual(
      expect.arrayContaining(['broken/fault.yaml', 'broken/shared.yaml', 'cut-off/lesson.yaml']),
    );
    expect(readPack(JSON.stringify(pack))).toMatchObject({
      lessons: ids.map((id) => ({ lesson: { id } })),
    });
  });

  it('hides the built-in files that it has itself', () => {
    cpSync(join(root, 'broken/fault.yaml'), join(root, 'broken/helm.yaml'));
    expect(readLesson(new LessonFolder(root, 'lessons').read, 'helm').value?.lesson.kind).toBe(
      'challenge',
    );
    write('broken/shared.yaml', '{}');
    const folder = new LessonFolder(root, 'lessons');
    const [problem] = readLesson(folder.read, 'fault').problems;
    expect(folder.describe(problem)).toContain(`${join(root, 'broken/shared.yaml')}:1:`);
  });
});
