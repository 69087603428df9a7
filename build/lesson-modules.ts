/** Reads lessons, and writes the code of their modules for build/lessons.ts. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath, type Rolldown } from 'vite';
import { parse } from 'yaml';
import { LessonFolder } from '../src/cli/lesson/folder.ts';
import { catalogueEntryOf, cheatSheetEntryOf } from '../src/lesson/catalogue-entry.ts';
import { drillSet } from '../src/lesson/exam/exam.ts';
import { examSources, readExamEntry } from '../src/lesson/exam/read/read-exam.ts';
import { readTaskEntry } from '../src/lesson/exam/read/task-entry.ts';
import { moduleOf, solutionsOf } from '../src/lesson/page-parts.ts';
import {
  type LessonSource,
  type Problem,
  type ReadFile,
  readCourse,
  type ParseResult,
  readLesson,
} from '../src/lesson/read/index.ts';
import { indexModule, yamlFile } from './lesson-ids.ts';

const practiceFile = /^practice\/(exams|tasks|drills)\/([^/]+)\.yaml$/;

/** A lesson as it was read, with the files that it needs. */
interface ReadLesson {
  readonly result: ParseResult<LessonSource>;
  readonly files: readonly string[];
}

/** Returns a plugin's `load` hook. After a file has changed, a new one is needed. */
function createLoader() {
  /** Each lesson has several modules, but is read only once. */
  const known = new Map<string, ReadLesson>();
  const folders = new Map<string, LessonFolder>();
  function folderAt(root: string): LessonFolder {
    const folder = folders.get(root) ?? new LessonFolder(root);
    folders.set(root, folder);
    return folder;
  }
  function lessonIn(root: string, id: string, watch: (file: string) => void) {
    let lesson = known.get(join(root, id));
    if (lesson === undefined) {
      const files: string[] = [];
      const read = watchedReader(folderAt(root), (file) => void files.push(file));
      lesson = { result: readLesson(read, id), files };
      known.set(join(root, id), lesson);
    }
    for (const file of lesson.files) watch(file);
    return lesson.result;
  }

  return function load(this: Rolldown.PluginContext, path: string): Rolldown.LoadResult {
    const index = indexModule.exec(path);
    if (index !== null) {
      const folder = folderAt(join(this.environment.config.root, 'lessons'));
      const duplicates = folder.duplicates();
      if (duplicates.length > 0) this.error(toBuildError(duplicates, folder));
      return { code: indexCode(folder, index[1]), moduleType: 'js' };
    }
    const [, root = '', name = '', part] = yamlFile.exec(path) ?? [];
    if (name.startsWith('plans/')) {
      const plan: unknown = parse(readFileSync(path, 'utf8'));
      return { code: `export default ${JSON.stringify(plan)};`, moduleType: 'js' };
    }
    const folder = folderAt(root);
    const entry = folder.entryAt(join(root, name));
    const [, kind = entry?.kind, id = entry?.id] = practiceFile.exec(name) ?? [];
    if (id === undefined) return undefined;
    // The development server treats a watched file as an import, so it must exist.
    const watch = (file: string): void => {
      if (existsSync(file)) this.addWatchFile(file);
    };
    const read = watchedReader(folder, watch);
    const { value, problems } =
      kind === 'courses'
        ? readCourse(read, id)
        : kind === 'exams'
          ? (part === 'list' ? readExamEntry : examSources)(read, id)
          : kind === 'drills' || kind === 'tasks'
            ? readTaskEntry(read, { set: kind === 'drills' ? drillSet : kind, id })
            : onlyPart(lessonIn(root, id, watch), parts[part ?? 'module']);
    if (problems.length > 0) this.error(toBuildError(problems, folder));
    return { code: `export default ${JSON.stringify(value)};`, moduleType: 'js' };
  };
}

export default { createLoader };

const watchedReader =
  (folder: LessonFolder, watch: (file: string) => void): ReadFile =>
  (path) => {
    watch(folder.locate(path));
    return folder.read(path);
  };

/** Returns a module with one part of every lesson, or else with the courses and the lessons' loaders. */
function indexCode(folder: LessonFolder, part: string | undefined): string {
  const specifier = (path: string, query: string): string =>
    JSON.stringify(normalizePath(folder.locate(path)) + query);
  const paths = new Map(
    [
      ...(part === 'recap' ? [] : folder.ids('challenges')).map(
        (id) => [id, `challenges/${id}.yaml`] as const,
      ),
      ...folder.ids('lessons').map((id) => [id, `${id}/lesson.yaml`] as const),
    ].filter(([, path]) => existsSync(folder.locate(path))),
  );
  const eager = (name: string, files: readonly string[], query: string): string =>
    [
      ...files.map((path, i) => `import item${i} from ${specifier(path, query)};`),
      `export const ${name} = [${files.map((_, i) => `item${i}`).join()}];`,
    ].join('\n');
  const lazy = (name: string, query: string): string => {
    const pairs = [...paths].map(
      ([id, path]) => `[${JSON.stringify(id)}, () => import(${specifier(path, query)})]`,
    );
    return `export const ${name} = new Map([${pairs.join()}]);`;
  };
  if (part !== undefined) return eager('entries', [...paths.values()], `?${part}`);
  const courses = folder.ids('courses').map((id) => `courses/${id}.yaml`);
  return [eager('courses', courses, ''), lazy('modules', ''), lazy('solutions', '?solutions')].join(
    '\n',
  );
}

/** Selects the part of a lesson that the page needs. */
function onlyPart(
  { value, problems }: ParseResult<LessonSource>,
  partOf: ((source: LessonSource) => unknown) | undefined,
): ParseResult<unknown> {
  return { value: value && partOf?.(value), problems };
}

const parts: Readonly<Record<string, (source: LessonSource) => unknown>> = {
  module: moduleOf,
  list: catalogueEntryOf,
  recap: cheatSheetEntryOf,
  solutions: solutionsOf,
};

function toBuildError(
  problems: readonly Problem[],
  folder: LessonFolder,
): Parameters<Rolldown.PluginContext['error']>[0] {
  const message = problems.map((problem) => folder.describe(problem)).join('\n');
  const [first] = problems;
  if (first === undefined) return message;
  return { message, loc: { file: folder.locate(first.file), line: first.line, column: 0 } };
}
