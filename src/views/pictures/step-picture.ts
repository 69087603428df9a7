/** Builds the picture of a lesson's step. */
import { helpLevelIn } from '../../lesson/help-level.ts';
import { inCluster, type ObservedWorld } from '../observed-world.ts';
import { type Changes, justAfter } from './change-log.ts';
import { detachFiles, detachTargets } from './detached-picture.ts';
import { drawForm, drawsRequests, drawsWholeStep } from './draw-form.ts';
import type { FormContext } from './form.ts';
import { lastActionAt, retriesIn } from './last-action.ts';
import { otherObjects } from './other-objects.ts';
import type { PictureRequest, PictureView } from './picture-view.ts';
import { readFiles, subjectFiles } from './read-files.ts';
import {
  clusterOfTargets,
  machinesOfTargets,
  objectsOfTarget,
  openOutlines,
} from './step-objects.ts';
import { withStrip } from './strip.ts';

/** Returns the entries of the step's `files` that name something now. */
export async function existingFiles(world: ObservedWorld): Promise<string[]> {
  const scene = world.lesson?.picturedStep?.scene;
  if (scene?.subject.show !== 'picture') return [];
  const { observer } = world;
  const changes = observer.changeLog.since(world.now);
  const files = subjectFiles(scene.subject.files, (place) => ({
    machines: machinesOfTargets([place], scene),
    objects: objectsOfTarget(place, scene, world, { changes, stepChanges: changes }),
  }));
  const found = await readFiles({ world, observer, changes, files });
  return found.flatMap((each) => (each.files.some(({ now }) => now) ? each.target.entry : []));
}

/** Each costs a drawing. */
const maxRetries = 3;

export async function pictureOfStep(
  whole: ObservedWorld,
  request: PictureRequest,
): Promise<PictureView | undefined> {
  const { lesson } = whole;
  const step = lesson?.picturedStep;
  const subject = step?.scene.subject;
  if (!lesson || !step || subject?.show !== 'picture') return undefined;
  const { form, of, fields, laterFields = [], path, numbers, selector } = subject;
  const world = inCluster(whole, clusterOfTargets(of, step.scene, whole));
  const { observer } = world;
  const { changeLog, clusterName } = observer;
  // The picture stays during the next step's setup, whose changes it must not mark.
  const stepStart = justAfter(Math.min(Math.max(step.begunAt, lesson.setupEndedAt), world.now));
  const start =
    drawsWholeStep(form) || (numbers && changeLog.isCompleteSince(stepStart))
      ? stepStart
      : lastActionAt(world, stepStart, drawsRequests(form, path));
  const recent = changeLog.since(start, clusterName);
  const stepChanges = start === stepStart ? recent : changeLog.since(stepStart, clusterName);
  const isSolved = step.solvedAt !== undefined;
  const isLater = isSolved || (step.step.prediction !== undefined && !step.isOpen);
  const comparison = subject.rows && { rows: subject.rows, names: lesson.lesson.names };
  const files = isLater || !laterFields.includes('files') ? subject.files : undefined;
  const period = subject.before === undefined ? undefined : lesson.periodOf(subject.before);
  const earlier = period && { from: justAfter(period.from), to: Math.min(period.to, world.now) };
  const contextOf = (changes: Changes): FormContext => ({
    world,
    observer,
    objects: [
      ...new Set(
        of.flatMap((target) =>
          objectsOfTarget(target, step.scene, whole, { changes, stepChanges }),
        ),
      ),
    ],
    machines: machinesOfTargets(of, step.scene),
    targets: of.flatMap((target) => step.scene.parse(target) ?? []),
    earlier,
    files: subjectFiles(files, (place) => ({
      machines: machinesOfTargets([place], step.scene),
      objects: objectsOfTarget(place, step.scene, whole, { changes, stepChanges }),
    })),
    fields: new Set(isLater ? [...fields, ...laterFields] : fields),
    path,
    selector,
    user: subject.user,
    comparison: comparison && {
      ...comparison,
      whole,
      since: stepStart,
      stepLookUp: step.scene.lookUp,
    },
    changes,
    outlines: isSolved ? [] : openOutlines(step, stepChanges),
    hidesCauses:
      !isSolved &&
      (request.hidesCauses ?? helpLevelIn(lesson.lesson, lesson.view) === 'on-request'),
  });
  let context = contextOf(recent);
  let picture = await drawForm(form, context, numbers, step.solvedAt);
  // The last attempt has the numbers, if all that is numbered happened again in it.
  const retries = numbers?.length ? retriesIn(world, recent, step.solvedAt ?? Infinity) : [];
  for (const retry of retries.slice(0, maxRetries)) {
    const hasOlder = picture.moments.some(({ at }) => at < retry);
    if (!hasOlder && picture.moments.length === numbers?.length) break;
    const since = contextOf(changeLog.since(retry, clusterName));
    const attempt = await drawForm(form, since, numbers, step.solvedAt);
    const hasMoment = (id: string): boolean => attempt.moments.some((each) => each.id === id);
    if (!picture.moments.every(({ id }) => hasMoment(id))) continue;
    if (!hasOlder && attempt.moments.length === picture.moments.length) continue;
    [context, picture] = [since, attempt];
    break;
  }
  const everywhere = { ...context, world: whole, observer: whole.observer };
  const othersBeside = otherObjects(lesson, step, everywhere);
  const arrangement = withStrip(picture, othersBeside, everywhere);
  return {
    form,
    forms: [{ name: form, title: picture.title }],
    subject: {
      form,
      of: detachTargets(of, step.scene),
      ...(files && { files: detachFiles(files, step.scene) }),
      fields: [...context.fields],
      path,
      selector,
      ...(subject.user !== undefined && { user: subject.user }),
      ...(comparison && { comparison }),
      ...(earlier && { earlier }),
      cluster: clusterName,
      since: stepStart,
    },
    picture: { ...picture, ...arrangement },
  };
}
