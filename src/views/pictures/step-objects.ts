/** Finds the objects, machines and outlines that a step's targets stand for now. */
import type { ApiObject } from '../../api/object.ts';
import type { StepProgress } from '../../lesson/progress/step-progress.ts';
import type { StepScene } from '../../lesson/progress/step-scene.ts';
import { matchesTarget } from '../../lesson/progress/targets.ts';
import type { ObservedWorld } from '../observed-world.ts';
import type { Changes } from './change-log.ts';
import type { Outline } from './form.ts';
import { idOf } from './object-items.ts';

/** A picture shows one cluster: that of its first target that has one. */
export function clusterOfTargets(
  targets: readonly string[],
  scene: StepScene,
  { definition, observer }: ObservedWorld,
): string | undefined {
  if (definition.clusters === undefined) return undefined;
  const clusters = targets.flatMap((text) => {
    const [first] = scene.resolve(text);
    if (first) return observer.clusterOf(first.uid ?? first.name) ?? [];
    const [uid = ''] = scene.uidsOf(text);
    return scene.parse(text)?.cluster ?? observer.changeLog.deletionOf(uid)?.clusterName ?? [];
  });
  return clusters[0] ?? definition.clusters[0]?.name;
}

export const machinesOfTargets = (targets: readonly string[], scene: StepScene): string[] => [
  ...new Set(
    targets
      .flatMap((target) => scene.resolve(target))
      .filter(({ kind }) => kind === 'machine' || kind === 'Node')
      .map(({ name }) => name),
  ),
];

/** A deleted object stays until the next action. If the target names it and nothing replaces it, it stays for the step. */
export function objectsOfTarget(
  text: string,
  scene: StepScene,
  { observer: { objects } }: ObservedWorld,
  { changes, stepChanges }: Readonly<Record<'changes' | 'stepChanges', Changes>>,
): ApiObject[] {
  const existing = scene.resolve(text).flatMap(({ uid = '' }) => objects.get(uid) ?? []);
  const target = scene.parse(text);
  if (target === undefined) {
    const last = stepChanges.deleted.findLast(({ metadata }) =>
      scene.uidsOf(text).has(metadata.uid),
    );
    return last ? [last, ...existing] : existing;
  }
  const deletedIn = ({ deleted }: Changes): ApiObject[] =>
    deleted.filter((object) => matchesTarget(object, target));
  if (target.name === undefined) return [...existing, ...deletedIn(changes)];
  return [...existing, ...deletedIn(existing.length === 0 ? stepChanges : changes).slice(-1)];
}

/** Returns the outlines of unmet goals. One without a name is filled by any object of its kind that is new in the step. */
export function openOutlines(
  { goals, scene, step }: StepProgress,
  stepChanges: Changes,
): Outline[] {
  const texts = goals.flatMap(({ id, isMet }) =>
    isMet ? [] : (step.scene.outlines.get(id) ?? []),
  );
  const outlines = texts.flatMap((text) => {
    const target = scene.parse(text);
    if (target === undefined) return [];
    const { kind, name, namespace } = target;
    const isFilled = scene
      .resolve(text)
      .some(({ uid = '' }) => name !== undefined || stepChanges.hasCreated(uid));
    return isFilled ? [] : { kind, name, namespace };
  });
  return [...new Map(outlines.map((outline) => [idOf(outline), outline])).values()];
}
