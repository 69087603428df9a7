/// <reference types="vitest/config" />
/**
 * Lessons as modules. The file of a lesson or a challenge is a LessonModule; with `?solutions` its
 * Solutions, with `?list` its CatalogueEntry, and with `?recap` its CheatSheetEntry. A course's file
 * is a Course. The page finds them through `virtual:lessons` (src/app/learning/library/built-in-lessons.d.ts).
 * An exam's file is its SourceFiles, and with `?list` its ExamEntry. A task's or a drill's with `?list`
 * is a TaskEntry, and a plan's file a ReadyPlan. The build and the development server report errors with their lines.
 */
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadConfigFromFile, normalizePath, type Plugin } from 'vite';
import { indexModule, yamlFile } from './lesson-ids.ts';
import type LessonModules from './lesson-modules.ts';

const all = [yamlFile, indexModule];

const isLesson = (id: string): boolean => all.some((file) => file.test(id));
/** Returns whether a module lists exams or drills with a glob, and so changes when one is added. */
const isList = (id: string): boolean =>
  /\/(practice\/(library|drill-files|task-files|task-entries)|daily\/drills)\.ts$/.test(id);

/**
 * Bundles and imports the lessons' parser, as Vite does with a configuration. It imports most of the
 * simulation, so a static import would delay every start of Vitest by seconds.
 */
async function importParser() {
  const file = fileURLToPath(new URL('lesson-modules.ts', import.meta.url));
  const loaded = await loadConfigFromFile({ command: 'build', mode: 'production' }, file);
  if (loaded === null) throw new Error(`${file} is missing`);
  const sources = loaded.dependencies.map((path) => normalizePath(resolve(path)));
  return { ...(loaded.config as typeof LessonModules), sources };
}

let parser: ReturnType<typeof importParser> | undefined;

export function lessons(): Plugin {
  let load: ReturnType<typeof LessonModules.createLoader> | undefined;
  return {
    name: 'lessons',
    watchChange() {
      load = undefined;
    },
    resolveId: { filter: { id: /^virtual:lessons/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: all },
      async handler(path) {
        const isFirst = parser === undefined;
        const { createLoader, sources } = await (parser ??= importParser());
        // The development server restarts when one of these changes.
        if (isFirst) this.environment.config.configFileDependencies.push(...sources);
        return (load ??= createLoader()).call(this, path);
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
