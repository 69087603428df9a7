/** The lessons and exams that a gradebook's tasks and files name. */
import { fnv1a } from '../../../kernel/fnv.ts';
import { currentRelease } from '../../../lib/release.ts';
import type { ExamEntry } from '../../../worker/for-lessons.ts';
import type { LessonModule } from '../../../worker/protocol.ts';
import { fetchLesson } from '../../learning/library/fetch-lesson.ts';
import { openCarried } from '../../learning/packs/carried-assignment.ts';
import { examEntries } from '../../learning/practice/library.ts';
import { i18n } from '../../locales/i18n.svelte.ts';
import { ownPlans } from '../plan/own-plans.ts';
import { readText, type StoredFile } from './store.ts';

/** A lesson or an exam. Both fields are undefined if this page lacks it. */
export interface Subject {
  readonly module?: LessonModule | undefined;
  readonly exam?: ExamEntry | undefined;
  /** Changes with whatever can change a mark: the release, and a lesson from a pack. */
  readonly version: string;
}

class Subjects {
  #lessons = $state.raw<ReadonlyMap<string, Subject>>(new Map());
  #loading = Promise.resolve();

  /** Returns undefined while a lesson is loading. */
  find(id: string, isExam: boolean): Subject | undefined {
    if (!isExam) return this.#lessons.get(id);
    return { exam: examEntries.find((exam) => exam.id === id), version: currentRelease };
  }

  titleOf(id: string): string | undefined {
    const language = i18n.lessonLanguage;
    const exam = examEntries.find((each) => each.id === id);
    return this.#lessons.get(id)?.module?.words[language].title ?? exam?.title[language];
  }

  /** Loads lessons, or their new versions. An assignment that is missing may come from one of the files. */
  load(ids: readonly string[], book: string, files: readonly StoredFile[]): void {
    this.#loading = this.#loading.then(async () => {
      for (const own of ownPlans.all)
        if (ids.some((id) => Object.hasOwn(own.sources, id))) await ownPlans.openLessons(own);
      const loaded = new Map(this.#lessons);
      // One at a time, because each incident starts a worker.
      for (const id of ids) {
        for (const { lesson, digest } of files)
          if (lesson === id && digest) await openCarried(id, () => readText(book, digest));
        const module = await fetchLesson(id);
        if (loaded.has(id) && loaded.get(id)?.module === module) continue;
        const version = `${currentRelease} ${fnv1a(JSON.stringify(module?.lesson ?? ''))}`;
        loaded.set(id, { module, version });
      }
      this.#lessons = loaded;
    });
  }
}

export const subjects = new Subjects();
