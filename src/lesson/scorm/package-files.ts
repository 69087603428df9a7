/** The files that turn a copy of the built page into a SCORM 1.2 package, on the page and in the terminal. */
import { bugAddressFile, formatBugAddressFile } from '../../lib/bug-address.ts';
import type { LessonLanguage } from '../../lib/languages.ts';
import type { LessonModule } from '../course.ts';
import type { CoursePlan } from '../plan/plan.ts';
import { launchFileOf, launchPageOf, manifestOf } from './documents.ts';
import {
  gradeOf,
  itemOfLesson,
  itemsOf,
  outlineOfItems,
  outlineOfPlan,
  type PlanGrade,
  type PlanMaterial,
  type ScormOutline,
} from './outline.ts';

export interface PackageOptions {
  /** The paths of the built page's files. */
  readonly pageFiles: readonly string[];
  /** The text of the pack with the plan, or with the lessons that are not built in. */
  readonly pack: string | undefined;
  /** Without it, each learner gets the language of their browser. */
  readonly language?: string | undefined;
  readonly bugAddress?: string | undefined;
}

export type PackageSubject =
  | (PlanMaterial & { readonly plan: CoursePlan })
  | {
      readonly lesson: LessonModule;
      readonly language: LessonLanguage;
      /** The id of the lesson's first version, so that a platform keeps the scores after a change. */
      readonly firstId: string;
    };

export interface ScormPackage {
  /** Texts by path. They replace the page's files with the same path. */
  readonly files: Readonly<Record<string, string>>;
  /** Only for a plan. */
  readonly grade?: PlanGrade;
}

const packFile = 'lessons.json';

export function packageFiles(
  outline: ScormOutline,
  { pageFiles, pack, language, bugAddress }: PackageOptions,
): ScormPackage['files'] {
  const settings = {
    [bugAddressFile]: formatBugAddressFile(bugAddress),
    'packs.json': JSON.stringify(pack === undefined ? [] : [packFile]),
    ...(pack !== undefined && { [packFile]: pack }),
  };
  const shared = [...new Set([...Object.keys(settings), ...pageFiles])];
  const launchPages = itemsOf(outline).map(
    (item) => [launchFileOf(item), launchPageOf(item, language)] as const,
  );
  return {
    'imsmanifest.xml': manifestOf(outline, shared),
    ...Object.fromEntries(launchPages),
    ...settings,
  };
}

/** Returns the package of a plan or of one assignment. Throws if a plan's material is incomplete. */
export function createScormPackage(subject: PackageSubject, options: PackageOptions): ScormPackage {
  if ('plan' in subject) {
    const files = packageFiles(outlineOfPlan(subject.plan, subject), options);
    return { files, grade: gradeOf(subject.plan) };
  }
  const item = { ...itemOfLesson(subject.lesson, subject.language), id: subject.firstId };
  return { files: packageFiles(outlineOfItems([item]), options) };
}
