/** Finds the objects that a step's picture must not hide, although its form does not draw them. */
import type { ApiObject } from '../../api/object.ts';
import type { Pod } from '../../api/types.gen.ts';
import type { Ms } from '../../kernel/index.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import type { Progress } from '../../lesson/progress/progress.ts';
import type { StepProgress } from '../../lesson/progress/step-progress.ts';
import { readsOfGoal } from '../../lesson/subject/goal-reads.ts';
import { isPicture } from '../../lesson/subject/subject-view.ts';
import { formatTarget, namesOneObject } from '../../lesson/subject/target.ts';
import { isReleaseSecret } from '../observer/activity/helm-releases.ts';
import type { FormContext } from './form.ts';
import { podState } from './object-items.ts';

export interface OtherObject {
  readonly object: ApiObject;
  /** The object itself, or one of its Pods. */
  readonly failingPod: Pod | undefined;
  /** Whether it is from an earlier step, and does not fail. */
  readonly mayGiveWay: boolean;
}

/** Returns the objects to add to a drawing that has these keys: the failing ones first, then the newest. */
export type OthersBeside = (drawn: ReadonlySet<string>) => OtherObject[];

/** A line that installs an add-on or a cluster. The picture names its objects only if a Pod fails. */
const installs = /^kubectl (apply|create) [^;&|\n]*-f https:\/\/\S+$|\bminikube +start\b/;

export function otherObjects(
  progress: Progress,
  step: StepProgress,
  context: FormContext,
): OthersBeside {
  const { objects, changeLog, cluster, actions } = context.observer;
  const created = [...changeLog.createdByUser].filter(([, at]) => isInStep(at, progress));
  if (created.length === 0) return () => [];
  const expected = new Set(
    namedTargetsOf(progress.lesson)
      .flatMap((target) => step.scene.resolve(target))
      .map(({ uid }) => uid),
  );
  const installed = new Set(
    actions.since(0).flatMap(({ text, written }) => (installs.test(text) ? written : [])),
  );
  // Such as the ServiceAccount in a Deployment's manifest.
  const companions = new Set(
    actions
      .since(0)
      .flatMap(({ text, written }) =>
        / -[fk] /.test(text) && written.some((uid) => expected.has(uid)) ? written : [],
      ),
  );
  const pods = podsByOwner(cluster.of<Pod>('Pod').values(), objects);
  const candidates = created.toReversed().flatMap(([uid, at]) => {
    const object = objects.get(uid);
    const isEarlier = at <= step.begunAt;
    const isFolded = isEarlier && (expected.has(uid) || companions.has(uid));
    if (
      object === undefined ||
      isReleaseSecret(object) ||
      (isFolded && !context.objects.includes(object))
    )
      return [];
    const own = pods.get(uid) ?? [];
    return {
      object,
      isEarlier,
      isFolded,
      own,
      failing: own.filter((pod) => podState(pod, context).tone === 'failed'),
    };
  });
  return (drawn) => {
    const isDrawn = ({ metadata }: ApiObject): boolean => drawn.has(metadata.uid);
    const others = candidates.flatMap((candidate): OtherObject[] => {
      const { object, isEarlier, isFolded, own, failing } = candidate;
      const { uid, ownerReferences = [] } = object.metadata;
      const [failingPod] = failing;
      const isRepresented =
        isFolded ||
        installed.has(uid) ||
        isDrawn(object) ||
        ownerReferences.some((owner) => drawn.has(owner.uid)) ||
        (expected.has(uid) && own.some(isDrawn));
      if (!isRepresented) return [{ object, failingPod, mayGiveWay: isEarlier && !failingPod }];
      return failingPod && !failing.some(isDrawn)
        ? [{ object: failingPod, failingPod, mayGiveWay: false }]
        : [];
    });
    return [...new Map(others.map((other) => [other.object, other])).values()].toSorted(
      (a, b) => Number(!a.failingPod) - Number(!b.failingPod),
    );
  };
}

/** Whether a time is in a step, and not in a setup. */
function isInStep(at: Ms, { view: { steps } }: Progress): boolean {
  const latest = steps.findLast(({ setupAt, begunAt }) => (setupAt ?? begunAt ?? Infinity) < at);
  return (latest?.begunAt ?? Infinity) < at;
}

/** Lists each Pod under its own uid, its owner's, and that of its owner's owner. */
function podsByOwner(
  pods: Iterable<Pod>,
  objects: ReadonlyMap<string, ApiObject>,
): Map<string, Pod[]> {
  const ownerOf = (uid: string | undefined): string | undefined =>
    objects.get(uid ?? '')?.metadata.ownerReferences?.[0]?.uid;
  const lists = new Map<string, Pod[]>();
  for (const pod of pods) {
    const owner = ownerOf(pod.metadata.uid);
    for (const uid of [pod.metadata.uid, owner, ownerOf(owner)]) {
      if (uid === undefined) continue;
      if (!lists.has(uid)) lists.set(uid, []);
      lists.get(uid)?.push(pod);
    }
  }
  return lists;
}

const namedTargets = new WeakMap<Lesson, readonly string[]>();

/** Returns the targets of the objects that belong to a lesson: those that a goal, a subject or an outline names. */
function namedTargetsOf(lesson: Lesson): readonly string[] {
  const known = namedTargets.get(lesson);
  if (known) return known;
  const all = lesson.steps.flatMap(({ goals, subject, outlines = {} }) => [
    ...(isPicture(subject) ? subject.of : []),
    ...Object.values(outlines).flat(),
    ...goals
      .flatMap((goal) => readsOfGoal(goal, lesson.names))
      .flatMap((read) => [
        read.lessonName ? `{${read.lessonName}}` : formatTarget(read),
        `namespace/${read.namespace ?? 'default'}`,
      ]),
  ]);
  const targets = [...new Set(all)].filter(namesOneObject);
  namedTargets.set(lesson, targets);
  return targets;
}
