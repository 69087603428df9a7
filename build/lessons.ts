/// <reference types="vitest/config" />
/**
 * Lessons as modules. `lessons/ID/lesson.yaml` and `lessons/broken/ID.yaml` are a LessonModule each; with
 * `?solutions` its Solutions, with `?list` its CatalogueEntry, and with `?recap` its CheatSheetEntry.
 * `lessons/courses/ID.yaml` is a Course. `lessons/practice/exams/ID.yaml` is an exam's SourceFiles, and with
 * `?list` its ExamEntry. `lessons/practice/drills/ID.yaml?list` is a DrillEntry. The build and the development
 * server report errors with their lines.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import { readerOf } from '../src/cli/lesson/folder.ts';
import { catalogueEntryOf, cheatSheetEntryOf } from '../src/lesson/catalogue-entry.ts';
import { readDrillEntry } from '../src/lesson/exam/read/drill-entry.ts';
import { examSources, readExamEntry } from '../src/lesson/exam/read/read-exam.ts';
import { moduleOf, solutionsOf } from '../src/lesson/page-parts.ts';
import {
  type LessonSource,
  type Problem,
  formatProblem,
  readCourse,
  type ParseResult,
  readLesson,
} from '../src/lesson/read/index.ts';

const lessonFile = /^(.*\/lessons)\/([^/]+)\/lesson\.yaml(?:\?(list|recap|solutions))?$/;
const courseFile = /^(.*\/lessons)\/courses\/([^/]+)\.yaml$/;

const brokenFile = /^(.*\/lessons)\/broken\/([^/]+)\.yaml(?:\?(list|solutions))?$/;
const examFile = /^(.*\/lessons)\/practice\/exams\/([^/]+)\.yaml(?:\?(list))?$/;
const drillFile = /^(.*\/lessons)\/practice\/drills\/([^/]+)\.yaml\?list$/;
const all = [lessonFile, courseFile, brokenFile, examFile, drillFile];

const isLesson = (id: string): boolean => all.some((file) => file.test(id));
/** Returns whether a module lists the lessons with a glob, and so changes when one is added. */
const isList = (id: string): boolean =>
  /\/src\/app\/(state\/lessons|catalogue\/(entries|recaps)|practice\/(library|drill-files)|daily\/drills)\.ts$/.test(
    id,
  );

/** A lesson as it was read, with the files that it needs. */
interface ReadLesson {
  readonly result: ParseResult<LessonSource>;
  readonly files: readonly string[];
}

export function lessons(): Plugin {
  /** Each lesson has several modules, but is read only once until a file changes. */
  const known = new Map<string, ReadLesson>();
  function lessonIn(folder: string, id: string, watch: (file: string) => void) {
    let lesson = known.get(join(folder, id));
    if (lesson === undefined) {
      const files: string[] = [];
      const read = readerOf(folder, (file) => void files.push(file));
      lesson = { result: readLesson(read, id), files };
      known.set(join(folder, id), lesson);
    }
    for (const file of lesson.files) watch(file);
    return lesson.result;
  }

  return {
    name: 'lessons',
    watchChange: () => known.clear(),
    load: {
      filter: { id: all },
      handler(path) {
        const found = all.map((file) => file.exec(path)).find((match) => match !== null);
        const [, folder = '', id = '', part] = found ?? [];
        // The development server treats a watched file as an import, so it must exist.
        const watch = (file: string): void => {
          if (existsSync(file)) this.addWatchFile(file);
        };
        const read = readerOf(folder, watch);
        const { value, problems } = courseFile.test(path)
          ? readCourse(read, id)
          : examFile.test(path)
            ? (part === 'list' ? readExamEntry : examSources)(read, id)
            : drillFile.test(path)
              ? readDrillEntry(read, id)
              : onlyPart(lessonIn(folder, id, watch), parts[part ?? 'module']);
        if (problems.length > 0) this.error(toBuildError(problems, folder));
        return { code: `export default ${JSON.stringify(value)};`, moduleType: 'js' };
      },
    },
    /** Disables Vitest's cache for lessons: it watches one file per module, and a lesson has several. */
    configureVitest({ experimental_defineCacheKeyGenerator: define }) {
      define(({ id }) => (isLesson(id) || isList(id) ? false : undefined));
    },
    /** Reloads all lesson modules, because a lesson's texts and manifests are no modules themselves. */
    hotUpdate({ file, modules }) {
      if (!/\/lessons\//.test(file)) return undefined;
      const lessonModules = [...this.environment.moduleGraph.idToModuleMap.values()].filter(
        ({ id }) => id !== null && isLesson(id),
      );
      return [...new Set([...modules, ...lessonModules])];
    },
  };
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
  folder: string,
): Parameters<Rolldown.PluginContext['error']>[0] {
  const message = problems.map((problem) => formatProblem(problem, `${folder}/`)).join('\n');
  const [first] = problems;
  if (first === undefined) return message;
  return { message, loc: { file: join(folder, first.file), line: first.line, column: 0 } };
}
