/** Describes the open lesson, incident or task to the workspace. */
import { allowsHolds } from '../../lib/holds.ts';
import { incidentPhase, parseTaskName, plainText } from '../../worker/for-lessons.ts';
import { i18n } from '../locales/i18n.svelte.ts';
import { lessonInAddress } from '../route/address.ts';
import { settings } from '../state/settings.svelte.ts';
import { world } from '../state/world.svelte.ts';
import type { Guide } from '../workspace/guide.ts';
import { help } from './diagnosis/help.svelte.ts';
import { shownRequest } from './failed-request/shown-request.svelte.ts';
import { lesson } from './lesson/lesson.svelte.ts';
import { visibleNarration } from './lesson/visible-narration.ts';

/** A file of this many lines fits above the console, with room to grow. */
const SHORT_FILE = 14;

export const lessonGuide: Guide = {
  get task() {
    return world.lessonId;
  },
  get step() {
    if (world.lesson === undefined) return undefined;
    const { id, step } = world.lesson;
    return { key: `${id}/${step ?? ''}`, hasBegun: step !== undefined };
  },
  get subject() {
    return lesson.view && (lesson.view.subject ?? { show: 'nodes' as const });
  },
  get hasLongFile() {
    if (lesson.file === undefined) return false;
    // The learner fills an empty file with a whole manifest.
    const text = starters()
      .find(({ path }) => path === lesson.file)
      ?.text.trim();
    return !text || text.split('\n').length > SHORT_FILE;
  },
  get codeWords() {
    return (lesson.step?.task ?? [])
      .flatMap((block) => ('text' in block ? block.text : 'list' in block ? block.list.flat() : []))
      .flatMap((span) => (typeof span === 'object' && 'code' in span ? span.code : []));
  },
  get picks() {
    const picks = lesson.canGuess ? lesson.prediction?.picks : undefined;
    if (picks === undefined) return undefined;
    return lesson.prediction?.options.map((id) => ({
      id,
      text: lesson.fillNames(plainText(lesson.step?.predict?.options[id] ?? [id])),
      keys: picks[id] ?? [],
      choose: () => void lesson.answer(id),
    }));
  },
  get news() {
    return lesson.goals.map(({ isMet }) => isMet).join();
  },
  get isGuessing() {
    return lesson.canGuess;
  },
  get guessHeight() {
    return lesson.guessHeight;
  },
  get isSolved() {
    return lesson.isSolved;
  },
  get isDemonstrating() {
    return world.lesson?.isShown === true;
  },
  get allowsHolds() {
    return world.lessonId === undefined || allowsHolds(lesson.module?.lesson ?? {});
  },
  get restrictsCommands() {
    return world.lesson?.isRestricted === true;
  },
  get visitors() {
    return world.lesson?.visitors ?? [];
  },
  get hasPlainVim() {
    return parseTaskName(world.lessonId ?? '')?.conditions?.includes('vim') === true;
  },
  get foldsChart() {
    return lesson.module?.lesson.chart === 'folded';
  },
  get controls() {
    const id = world.lessonId ?? (world.version === 0 ? lessonInAddress() : undefined);
    if (id === undefined || parseTaskName(id)) return undefined;
    if (lesson.module?.lesson.id === id) return lesson.module.lesson.controls;
    // While the panel loads the lesson: controls may appear later, but must not disappear.
    return lesson.hasFailed || settings.isReaderFolded ? undefined : [];
  },
  get showsFileErrors() {
    return lesson.hasTask;
  },
  get helpLevel() {
    return help.level;
  },
  get causes() {
    return help.causes;
  },
  get hidesCauses() {
    return !help.showsCauses && !lesson.isSolved;
  },
  // In challenges, exams and drills, and until a lesson's kind is known.
  get hidesExtras() {
    const id = world.lessonId;
    return (
      id !== undefined &&
      (!!parseTaskName(id) || lesson.module?.lesson.id !== id || lesson.isChallenge)
    );
  },
  get hidesUpstreams() {
    return lesson.isChallenge && !(lesson.isSolved || help.showsCauses || shownRequest.showsCause);
  },
  get shownRequest() {
    return shownRequest.current;
  },
  hidesProblemsIn: isUntriedStarter,
  narration: visibleNarration,
  get emptyNarration() {
    return incidentPhase(world.lesson) === 'open' ? i18n.current.noNarrationOnCall : undefined;
  },
};

/** Returns the files that the lesson gives the learner. */
function starters(): { readonly path: string; readonly text: string }[] {
  const open = lesson.module?.lesson;
  return open ? [open, ...open.steps].flatMap(({ setup }) => setup?.files ?? []) : [];
}

/** Whether a text is an unchanged file of the lesson, whose errors the learner is to find. */
function isUntriedStarter(path: string, text: string): boolean {
  if (help.showsCauses || !starters().some((file) => file.text === text)) return false;
  // The texts are read again after each command.
  const lines = world.terminalTexts.flatMap((terminal) => terminal.text.split('\n'));
  return !lines.some((line) => /error/i.test(line) && line.includes(path));
}
