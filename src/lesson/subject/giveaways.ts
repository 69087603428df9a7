/** Keeps a derived picture from singling out an object that the learner has to find. */
import { helpLevelOf } from '../help-level.ts';
import type { Lesson, Step } from '../lesson.ts';
import { plainText, sentencesIn } from '../plain-text.ts';
import { isInEdition } from '../results/editions.ts';
import type { LessonWords, StepWords } from '../words.ts';
import { isPicture, wholeCluster } from './subject-view.ts';
import { parseTarget } from './target.ts';

/**
 * Gives the whole cluster to each unguided step whose goals name an object that its texts do not.
 * @param lesson has the steps of all editions.
 */
export function withoutGiveaways(lesson: Lesson, words: LessonWords): Lesson {
  const givesAway = (step: Step): boolean => {
    const { id, subject, predict, outlines = {}, lastEdition = Infinity } = step;
    if (!isPicture(subject) || !subject.isDerived || subject.isKept) return false;
    // With these keys, the author asks for the picture.
    if (predict?.pick || Object.values(outlines).flat().length > 0) return false;
    const steps = lesson.steps.filter((each) => isInEdition(each, lastEdition));
    if (helpLevelOf({ ...lesson, steps }, step) === 'automatic') return false;
    const told = wordsIn(words.steps[id]);
    return !subject.of.flatMap(namesOf).every((name) => told.has(name));
  };
  return {
    ...lesson,
    steps: lesson.steps.map((step) =>
      givesAway(step) ? { ...step, subject: wholeCluster } : step,
    ),
  };
}

/** Returns the words of a step's task and goals that could be names. */
function wordsIn(step: StepWords | undefined): ReadonlySet<string> {
  const sentences = step ? [...sentencesIn(step.task), ...Object.values(step.goals)] : [];
  const text = sentences.map(plainText).join(' ');
  return new Set<string>(text.match(/\{\w+\}|\w+([.-]+\w+)*/g) ?? []);
}

/** Returns the name and the namespace that a target reveals, or its `{name}`. */
function namesOf(text: string): string[] {
  const target = parseTarget(text);
  if (typeof target === 'string') return [text];
  return [target.name, target.namespace].flatMap((each) =>
    each && each !== 'default' ? each : [],
  );
}
