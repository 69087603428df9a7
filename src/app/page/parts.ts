/** Hands each layer the parts that it needs from the layers above it. */
import { readAttempt } from '../exams/sitting/running.ts';
import { showFailedRequest } from '../learning/failed-request/show-failed-request.ts';
import { lessonGuide } from '../learning/lesson-guide.ts';
import { fetchLesson, reportMissingLesson } from '../learning/library/fetch-lesson.ts';
import { learningParts } from '../learning/parts.ts';
import { suggestedSteps } from '../learning/suggested-steps.ts';
import { can } from '../route/capabilities.ts';
import { sessionParts } from '../state/parts.ts';
import { guide } from '../workspace/guide.ts';
import { restoreTabState, saveTabState } from '../workspace/layout/tab-state.ts';
import { workspaceParts } from '../workspace/parts.ts';

const loadProgressFile = () => import('./stored-work/progress-file.ts');

sessionParts.provide({
  fetchLesson,
  reportMissingLesson,
  continueOtherVersions: async (id) =>
    id.startsWith('assignment-') && can.save
      ? (await import('../learning/packs/assignment-versions.ts')).continueOtherVersions(id)
      : undefined,
  saveTabState,
  restoreTabState,
  openFileText: async (text, name) => (await import('./open-files.ts')).openSessionText(text, name),
  exportProgress: async () => (await loadProgressFile()).exportProgress(),
  importProgress: async (file) => (await loadProgressFile()).importProgressFile(file),
});

guide.provide(lessonGuide);

workspaceParts.provide({
  objectNote: () => import('../learning/diagnosis/ObjectDiagnosis.svelte'),
  addressNote: () => import('../learning/diagnosis/FailureExplanation.svelte'),
  showFailedRequest,
});

learningParts.provide({
  isInRunningExam: ({ set, seed }) => readAttempt(set)?.seed === seed,
  examPages: () => import('../exams/sitting/ExamPages.svelte'),
  examStore: async () => (await import('../exams/sitting/exam-store.ts')).examStore,
  plansPage: () => import('../teaching/plan/Plans.svelte'),
  marksPage: () => import('../teaching/marks/Marks.svelte'),
  ...(can.joinClass && {
    classButton: () => import('../teaching/classroom/ClassButton.svelte'),
    sendingNote: () => import('../teaching/classroom/SendingNote.svelte'),
  }),
});

suggestedSteps.provide([
  async () => (await import('../exams/sitting/running-steps.ts')).runningExamSteps(),
  async () => (await import('../exams/practice/weak-topic-steps.ts')).weakTopicSteps(),
]);
