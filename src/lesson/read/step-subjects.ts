/** Decides each step's subject. The keys `pane`, `diagram` and `reveal`, and a cue's camera, are other ways to write one. */
import type { LearnerAction } from '../course.ts';
import type { Lesson, Step, StepSubject, SubjectExtras } from '../lesson.ts';
import { isInEdition } from '../results/editions.ts';
import { deriveSubject } from '../subject/derive-subject.ts';
import { outlinesOf } from '../subject/outlines.ts';
import { isPicture, wholeCluster } from '../subject/subject-view.ts';
import { readCueFocus } from './scene-parts.ts';
import { readExtras, readPreset, readSubject } from './subject-part.ts';
import type { YamlPart } from './yaml-part.ts';

/** The keys of a step, or of the whole lesson, that say what is shown. */
export type ViewParts = Partial<
  Record<'subject' | 'pane' | 'diagram' | 'reveal' | 'camera', YamlPart>
>;

/**
 * Gives each step its own subject, or else the lesson's, or else a default.
 * @param solution the actions of the first solution, by step.
 */
export function withSubjects(
  whole: Lesson,
  lessonParts: ViewParts,
  stepParts: readonly ViewParts[],
  solution: Readonly<Record<string, readonly LearnerAction[]>> = {},
): Step[] {
  const inherited = readDeclared(lessonParts);
  let previous: StepSubject | undefined;
  return whole.steps.map((step, i) => {
    // Only the steps of its own edition decide whether a step is the last task.
    const edition = step.lastEdition ?? Infinity;
    const lesson = { ...whole, steps: whole.steps.filter((each) => isInEdition(each, edition)) };
    const parts = stepParts[i] ?? {};
    const own = readDeclared(parts);
    const extras = readStepExtras(parts, own);
    const preset = parts.diagram && readPreset(parts.diagram);
    const keeps = step.questions !== undefined && !preset && Object.keys(extras).length === 0;
    const kept = keeps && isPicture(previous) ? { ...previous, isKept: true as const } : undefined;
    const declared = own ?? kept ?? inherited;
    const chosen = (declared?.show ?? 'diagram') === 'diagram' ? (preset ?? declared) : declared;
    // A diagram that has become the subject needs no tab.
    const { diagram: _, ...others } = extras;
    const subject: StepSubject = {
      ...(chosen ?? defaultSubject(lesson, step, extras, solution[step.id])),
      ...(preset && chosen === preset ? others : extras),
    };
    previous = subject;
    const before = isPicture(subject) ? subject.before : undefined;
    if (before !== undefined && !whole.steps.slice(0, i).some(({ id }) => id === before))
      (parts.subject ?? lessonParts.subject)?.report(
        `"before" must name a step before "${step.id}"`,
      );
    if (subject.show === 'diagram' && subject.diagram === undefined) {
      (parts.pane ?? lessonParts.pane)?.report(
        `step "${step.id}" has no diagram to show: give it "diagram", or another "pane"`,
      );
    }
    if (isPicture(subject) ? !subject.isPreset : subject.show === 'none')
      refuseCameraMoves(parts.camera);
    return {
      ...step,
      subject,
      ...(isPicture(subject) && { outlines: outlinesOf(lesson, step, subject) }),
    };
  });
}

function readDeclared({ subject, pane }: ViewParts): StepSubject | undefined {
  if (subject === undefined)
    return pane && { show: pane.oneOf(['nodes', 'application', 'diagram', 'browser'] as const) };
  pane?.report('"pane" and "subject" both say what is shown: remove "pane"');
  return readSubject(subject);
}

function readStepExtras(parts: ViewParts, own: StepSubject | undefined): SubjectExtras {
  for (const key of ['diagram', 'reveal'] as const)
    if (own?.[key]) parts[key]?.report(`the step's "subject" already sets "${key}"`);
  const focus = parts.camera?.isList() ? parts.camera.items().flatMap(readCueFocus) : [];
  return { ...readExtras(parts), ...(focus.length > 0 && { focus }) };
}

function refuseCameraMoves(camera: YamlPart | undefined): void {
  for (const [key, part] of camera?.items().flatMap((cue) => cue.entries()) ?? []) {
    if (key === 'follow' || key === 'view')
      part.report(
        `"${key}" moves the camera over the whole cluster, which this step's subject replaces: remove it`,
      );
  }
}

function defaultSubject(
  lesson: Lesson,
  step: Step,
  { diagram, reveal, focus }: SubjectExtras,
  solution: readonly LearnerAction[] = [],
): StepSubject {
  if (diagram !== undefined) return { show: 'diagram' };
  const work = solution.filter((action) => !('waitMs' in action || 'tell' in action));
  if (work.length > 0 && work.every((action) => 'visit' in action)) return { show: 'browser' };
  if ((reveal ?? focus) !== undefined || work.some(actsOnMachine)) return wholeCluster;
  return deriveSubject(lesson, step) ?? wholeCluster;
}

const actsOnMachine = (action: LearnerAction): boolean =>
  'fault' in action
    ? !action.fault.startsWith('kill-')
    : 'command' in action && /\b(ssh|docker|drain|taint|cordon|uncordon)\s/.test(action.command);
