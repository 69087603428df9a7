/** Says what a picture's shapes stand for, and which of them match what is pointed at. */
import type { Shape } from '../../../lib/picture/shapes.ts';
import { labelKey } from '../../../scene/highlight.ts';
import type { SceneModel } from '../../../scene/model.ts';
import type { Field, Referent } from '../../state/referent.ts';
import { matches } from './matches.ts';
import { kindOfKey } from './kinds.ts';

/** An object's name in its box stands for that box. */
const isOwnName = ({ type, part }: Shape): boolean =>
  type === 'text' && part.field?.path === 'metadata.name' && part.key === undefined;

function namesOf(shape: Shape): readonly string[] {
  if (shape.part?.names) return shape.part.names;
  const isValue = shape.type === 'text' && !/caption|number|title/.test(shape.part.style);
  return isValue && typeof shape.part.text === 'string' && /\w/.test(shape.text)
    ? [shape.text]
    : [];
}

function kindOf({ type, id, part }: Shape, model: SceneModel): string | undefined {
  if (part?.names?.includes('container')) return 'container';
  if (type === 'text' && part.field?.path.endsWith('.image')) return 'image';
  if (part?.key === undefined && !(type === 'group' && part.frame === 'outline')) return undefined;
  // A deleted object and an outline have their kind only in their id.
  return kindOfKey(part?.key ?? '', model) ?? /^[A-Z]\w+(?=\/)/.exec(id)?.[0].toLowerCase();
}

/** Returns a shape's field, and the fields of the owners from which it was copied. */
function fieldsOf({ part, owner: nearest }: Shape, { pods, owners }: SceneModel): Field[] {
  if (part?.field === undefined) return [];
  const { path, uid = nearest } = part.field;
  const pod = pods.get(uid ?? '');
  const parent = (pod ?? owners.get(uid ?? ''))?.owner;
  const copied = pod ? `spec.template.${path}` : path;
  const sources = copied.startsWith('spec.') ? [parent, owners.get(parent ?? '')?.owner] : [];
  return [
    { path, owner: uid },
    ...sources.flatMap((owner) => (owner ? { path: copied, owner } : [])),
  ];
}

function numbersOf(shape: Shape, shapes: readonly Shape[]): number[] {
  if (shape.type === 'badge') return [shape.number];
  const { belongsTo, badge = belongsTo, addedIn, removedIn } = shape.part;
  const moments = badge === undefined ? [addedIn, removedIn] : [badge];
  return shapes.flatMap((each) =>
    each.type === 'badge' && moments.includes(each.addedIn) ? each.number : [],
  );
}

function referentOf(shape: Shape, shapes: readonly Shape[], model: SceneModel): Referent {
  const [names, kind] = [namesOf(shape), kindOf(shape, model)];
  const pair = shape.type === 'text' && /^[\w./-]+=[\w.-]*$/.exec(names[0] ?? '')?.[0];
  return {
    shape: shape.id,
    key: pair ? labelKey(pair) : shape.part?.key,
    kind,
    names: kind === undefined ? names : [...names, kind],
    fields: fieldsOf(shape, model),
    numbers: numbersOf(shape, shapes),
  };
}

const isAround = (outer: Shape, { type, x, y, width, height }: Shape): boolean =>
  outer.type === 'group' &&
  type !== 'link' &&
  Math.abs(2 * (x - outer.x) + width - outer.width) <= outer.width - width + 1 &&
  Math.abs(2 * (y - outer.y) + height - outer.height) <= outer.height - height + 1;

/** Returns what a shape stands for. A mere caption stands for the box around it. */
export function referentAt(
  id: string | undefined,
  shapes: readonly Shape[],
  model: SceneModel,
): Referent | undefined {
  const index = shapes.findIndex((each) => each.id === id);
  const shape = shapes[index];
  if (shape === undefined) return undefined;
  if (shape.type === 'badge') return { numbers: [shape.number] };
  const around = shapes.filter(
    (each, at) => at < index && (isAround(each, shape) || id === `${each.id}.label`),
  );
  const outwards = [...around, shape]
    .filter((each) => !isOwnName(each))
    .map((each) => referentOf(each, shapes, model))
    .toReversed();
  const found = outwards.find(
    ({ key, names, fields, numbers }) => key || names?.length || fields?.length || numbers?.length,
  );
  return found && { ...found, numbers: outwards.find(({ numbers }) => numbers?.length)?.numbers };
}

/** Returns the ids of the shapes to highlight. */
export function matchingShapes(
  pointed: Referent,
  shapes: readonly Shape[],
  model: SceneModel,
): Set<string> {
  // Of the other shapes, a shape highlights only those of the same object or label.
  const wanted = pointed.shape === undefined ? pointed : { key: pointed.key };
  const isMatch = (shape: Shape): boolean => {
    const referent = referentOf(shape, shapes, model);
    return matches(wanted, isOwnName(shape) ? { fields: referent.fields } : referent);
  };
  return new Set(
    shapes.filter((shape) => shape.id === pointed.shape || isMatch(shape)).map(({ id }) => id),
  );
}
