/** Builds the picture of the lesson's step, or the close-up of one object. */
import type { Ms } from '../../kernel/index.ts';
import { isLooking } from '../../lesson/goals/read-only-commands.ts';
import { resolveKindName } from '../../lesson/goals/resources.ts';
import { formKeys } from '../../lesson/subject/form-keys.ts';
import type { FormName } from '../../lesson/subject/subject.ts';
import type { Picture } from '../../lib/picture/picture.ts';
import type { ObservedWorld } from '../observed-world.ts';
import { forms } from './all-forms.ts';
import type { FormContext } from './form.ts';
import type { PictureRequest, PictureView } from './picture-view.ts';

export const queryPicture = (
  world: ObservedWorld,
  request: PictureRequest,
): Promise<PictureView | undefined> =>
  request.of === undefined ? pictureOfStep(world, request) : closeUpOf(request.of, world, request);

/** Returns the time of the user's last action since `start`, or else `start`. Looking is no action. */
const lastActionAt = ({ observer }: ObservedWorld, start: Ms): Ms =>
  observer.actions
    .since(start)
    .findLast(({ type, text }) => type !== 'save' && !(type === 'line' && isLooking(text)))?.at ??
  start;

async function closeUpOf(
  key: string,
  world: ObservedWorld,
  { form: preferred, hidesCauses = false }: PictureRequest,
): Promise<PictureView | undefined> {
  const { observer } = world;
  const changes = observer.changeLog.since(lastActionAt(world, world.lesson?.setupEndedAt ?? 0));
  const object =
    observer.objects.get(key) ?? changes.deleted.find(({ metadata }) => metadata.uid === key);
  const subject = {
    objects: object ? [object] : [],
    machines: /^machine\/([^/]+)$/.exec(key)?.slice(1) ?? [],
  };
  const contextFor = (name: FormName): FormContext => ({
    world,
    observer,
    ...subject,
    changes,
    hidesCauses,
    outlines: [],
    fields: new Set(formKeys[name].defaultFields),
    path: formKeys[name].paths[0],
  });
  const names = (Object.keys(forms) as FormName[]).filter((name) =>
    forms[name].appliesTo(contextFor(name)),
  );
  const form = names.find((name) => name === preferred) ?? names[0];
  return (
    form && {
      form,
      forms: names.map((name) => ({ name, title: forms[name].title })),
      picture: await draw(form, contextFor(form)),
    }
  );
}

async function pictureOfStep(
  world: ObservedWorld,
  { hidesCauses = false }: PictureRequest,
): Promise<PictureView | undefined> {
  const { observer, lesson } = world;
  const step = lesson?.currentStep;
  const subject = lesson?.lesson.steps.find(({ id }) => id === step?.step.id)?.subject;
  if (step === undefined || subject?.show !== 'picture') return undefined;
  const { form: show, of, fields, path, numbers, selector } = subject;
  const changes = observer.changeLog.since(
    numbers ? step.begunAt : lastActionAt(world, step.begunAt),
  );
  const named = of.flatMap((target) => step.scene.resolve(target));
  const patterns = of
    .map((target) => target.split('/'))
    .map(([kind = '', name]) => ({ kind: resolveKindName(kind), name }));
  const objects = [...observer.objects.values(), ...changes.deleted].filter(
    ({ kind, metadata: { uid, name, namespace = 'default' } }) =>
      named.some((each) => each.uid === uid) ||
      (namespace === 'default' &&
        name !== 'kubernetes' &&
        patterns.some((each) => each.kind === kind && (each.name ?? name) === name)),
  );
  const machines = named.filter(({ kind }) => kind === 'machine').map(({ name }) => name);
  const context = {
    world,
    observer,
    objects,
    machines,
    fields: new Set(fields),
    path,
    selector,
    changes,
    outlines: [],
    hidesCauses,
  };
  return {
    form: show,
    forms: [{ name: show, title: forms[show].title }],
    picture: await draw(show, context, numbers),
  };
}

/** @param numbers the moments to number, in this order. By default, all in the order of time. */
async function draw(
  name: FormName,
  context: FormContext,
  numbers?: readonly string[],
): Promise<Picture> {
  const { arrangements, moments } = await forms[name].draw(context);
  const order = numbers ?? moments.toSorted((a, b) => a.at - b.at).map(({ id }) => id);
  const numbered = order.flatMap((id, index) => {
    const moment = moments.find((each) => each.id === id);
    return moment ? { ...moment, number: index + 1 } : [];
  });
  return { title: forms[name].title, arrangements, moments: numbered };
}
