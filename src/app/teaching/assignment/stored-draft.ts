/** The stored fields of the assignment that the teacher is writing. */
import { isObject } from '../../../lib/json.ts';
import { type LessonLanguage, lessonLanguages } from '../../../lib/languages.ts';
import { storageKey } from '../../storage/profile.ts';
import { StoredValue } from '../../storage/stored-value.ts';

export interface StepTexts {
  task: string;
  hints: string[];
}

export interface DraftQuestion {
  text: string;
  points: number;
  /** Set if the learner types the answer. */
  answer?: string;
  options: { text: string; isRight: boolean }[];
}

/** `task` and `hints` are those of the first step. */
export interface DraftFields extends StepTexts {
  language: LessonLanguage;
  title: string;
  isGraded: boolean;
  /** The teacher's changes to goals, by the proposed English sentence; in a later step, after its key. */
  sentences: Record<string, string>;
  ticks: Record<string, boolean>;
  points: Record<string, number>;
  /** Identifies the first action of the solution. */
  first: string;
  /** The keys of the actions that begin a later step. */
  breaks: string[];
  /** The texts of the later steps, by those keys. They stay when a step is joined to the one before. */
  laterSteps: Record<string, StepTexts>;
  questions: DraftQuestion[];
  /** The id under which this draft was last kept, or an empty text. */
  keptAs: string;
  /** Whether the actions are those of that assignment, and not of the open session. */
  isReopened: boolean;
  /** The lesson that the teacher last tried, and the fragment of the session that it is from. */
  tried?: { id: string; from: string };
}

export const emptyDraft = (language: LessonLanguage): DraftFields => ({
  ...{ language, title: '', task: '', hints: [], isGraded: true },
  ...{ sentences: {}, ticks: {}, points: {}, questions: [] },
  ...{ first: '', breaks: [], laterSteps: {}, keptAs: '', isReopened: false },
});

type Test = (value: unknown) => boolean;
const isText: Test = (value) => typeof value === 'string';
const isBoolean: Test = (value) => typeof value === 'boolean';
const listOf =
  (test: Test): Test =>
  (value) =>
    Array.isArray(value) && value.every(test);
const recordOf =
  (test: Test): Test =>
  (value) =>
    isObject(value) && Object.values(value).every(test);
const optional =
  (test: Test): Test =>
  (value) =>
    value === undefined || test(value);
const shape =
  (tests: Readonly<Record<string, Test>>): Test =>
  (value) =>
    isObject(value) && Object.entries(tests).every(([key, test]) => test(value[key]));

const fieldTests: Readonly<Record<keyof DraftFields, Test>> = {
  language: (value) => lessonLanguages.some((each) => each === value),
  ...{ title: isText, task: isText, first: isText, keptAs: isText },
  ...{ isGraded: isBoolean, isReopened: isBoolean, hints: listOf(isText), breaks: listOf(isText) },
  ...{ sentences: recordOf(isText), ticks: recordOf(isBoolean), points: recordOf(Number.isFinite) },
  laterSteps: recordOf(shape({ task: isText, hints: listOf(isText) })),
  questions: listOf(
    shape({
      ...{ text: isText, points: Number.isFinite, answer: optional(isText) },
      options: listOf(shape({ text: isText, isRight: isBoolean })),
    }),
  ),
  tried: shape({ id: isText, from: isText }),
};

/** Returns undefined for a damaged draft. An earlier release's draft lacks some fields. */
export const parseDraft = (json: unknown): Partial<DraftFields> | undefined =>
  isObject(json) && Object.entries(fieldTests).every(([key, test]) => optional(test)(json[key]))
    ? json
    : undefined;

export const storedDraft = new StoredValue<Partial<DraftFields>>({
  isWork: true,
  key: () => storageKey('kubarium-assignment'),
  empty: {},
  parse: parseDraft,
});
