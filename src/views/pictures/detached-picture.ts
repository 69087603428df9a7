/** Builds a step's picture without its lesson, for a figure. */
import type { StepScene } from '../../lesson/progress/step-scene.ts';
import { matchesTarget } from '../../lesson/progress/targets.ts';
import { formatFileTarget, parseFileTarget } from '../../lesson/subject/file-target.ts';
import { formatTarget, parseTarget } from '../../lesson/subject/target.ts';
import { inCluster, type ObservedWorld } from '../observed-world.ts';
import { forms } from './all-forms.ts';
import { drawForm, drawsRequests, drawsWholeStep } from './draw-form.ts';
import { lastActionAt } from './last-action.ts';
import type { DetachedSubject, PictureView } from './picture-view.ts';
import { subjectFiles } from './read-files.ts';

/** Replaces the lesson's names in targets by what they name now. */
export const detachTargets = (targets: readonly string[], scene: StepScene): string[] =>
  targets
    .flatMap((text) => [scene.parse(text) ?? scene.resolve(text)].flat())
    .map((target) => formatTarget({ ...target, cluster: undefined }));

export const detachFiles = (entries: readonly string[], scene: StepScene): string[] =>
  entries
    .map(parseFileTarget)
    .flatMap((file) =>
      detachTargets([file.place], scene).map((place) => formatFileTarget({ ...file, place })),
    );

/** The subject comes from a link, so it may name what this release or this world lacks. */
export async function detachedPicture(
  subject: DetachedSubject,
  whole: ObservedWorld,
): Promise<PictureView | undefined> {
  const { form, of, files, fields, path, selector, user, comparison, cluster, since } = subject;
  if (!Object.hasOwn(forms, form)) return undefined;
  const world = inCluster(
    whole,
    whole.definition.clusters?.find(({ name }) => name === cluster)?.name,
  );
  const { observer } = world;
  const start = typeof since === 'number' ? since : 0;
  const changes = observer.changeLog.since(
    drawsWholeStep(form) ? start : lastActionAt(world, start, drawsRequests(form, path)),
    observer.clusterName,
  );
  const resolve = (texts: readonly string[]) => {
    const targets = texts.map(parseTarget).filter((each) => typeof each !== 'string');
    const objects = targets.flatMap((target) =>
      [...observer.cluster.of(target.kind).values(), ...changes.deleted].filter((object) =>
        matchesTarget(object, target),
      ),
    );
    const machines = [
      ...targets.flatMap(({ kind, name = '' }) => (kind === 'machine' ? name : [])),
      ...objects.flatMap(({ kind, metadata }) => (kind === 'Node' ? metadata.name : [])),
    ];
    return { targets, objects: [...new Set(objects)], machines: [...new Set(machines)] };
  };
  const { from, to } = subject.earlier ?? {};
  const picture = await drawForm(form, {
    world,
    observer,
    ...resolve(of),
    files: subjectFiles(files, (place) => resolve([place])),
    fields: new Set(fields),
    path,
    selector,
    user,
    comparison: comparison && { ...comparison, whole, since: start },
    changes,
    earlier: typeof from === 'number' && typeof to === 'number' ? { from, to } : undefined,
    since: start,
    outlines: [],
    hidesCauses: false,
  });
  return { form, forms: [{ name: form, title: picture.title }], picture };
}
