/** Hands each layer the parts that it needs from the layers above it. */
import { fetchLesson, reportMissingLesson } from '../learning/library/fetch-lesson.ts';
import { sessionParts } from '../state/parts.ts';
import { restoreTabState, saveTabState } from '../workspace/layout/tab-state.ts';

const loadProgressFile = () => import('./stored-work/progress-file.ts');

sessionParts.provide({
  fetchLesson,
  reportMissingLesson,
  saveTabState,
  restoreTabState,
  openFileText: async (text, name) => (await import('./open-files.ts')).openSessionText(text, name),
  exportProgress: async () => (await loadProgressFile()).exportProgress(),
  importProgress: async (file) => (await loadProgressFile()).importProgressFile(file),
});
