/** Chooses the item of a list that comes closest to a condition. */
import type { ASTNode } from '@marcbachmann/cel-js';
import { mayMean } from '../../../lib/near-miss.ts';
import type { Frame } from './frame.ts';
import { conditionsOn, conjunctsOf, type Loop, loopOf } from './syntax.ts';
import { isMap, objectIn } from './values.ts';

/** Returns the share of a condition that is met, from 0 to 1. */
export function closeness(node: ASTNode, frame: Frame): number {
  if (frame.holds(node)) return 1;
  if (node.op === '&&') return mean(conjunctsOf(node).map((each) => closeness(each, frame)));
  if (node.op === '||') return Math.max(...node.args.map((each) => closeness(each, frame)));
  if (node.op === '==') {
    const [actual, want] = node.args.map((each) => frame.valueOf(each));
    return typeof actual === 'string' && typeof want === 'string' && mayMean(actual, want)
      ? 0.5
      : 0;
  }
  if (node.op === 'in') {
    const [key, map] = node.args.map((each) => frame.valueOf(each));
    const keys = isMap(map) ? Object.keys(map) : [];
    return typeof key === 'string' && keys.some((each) => mayMean(each, key)) ? 0.5 : 0;
  }
  const loop = loopOf(node);
  if (loop === undefined) return 0;
  // A container with another name is not the one that is meant, however healthy it is.
  const names = conditionsOn(loop, /^name$/);
  const shares = frame
    .enter(loop)
    .map((item) =>
      names.every((each) => closeness(each, item) > 0) ? closeness(loop.body, item) : 0,
    );
  return loop.method === 'all' ? mean(shares) : Math.max(0, ...shares);
}

const mean = (shares: readonly number[]): number =>
  shares.reduce((sum, share) => sum + share, 0) / (shares.length || 1);

/** Returns the items that are equally close, those created or changed in this step first. */
export function nearestItems({ body }: Loop, items: readonly Frame[]): Frame[] {
  if (items.length < 2) return [...items];
  const shares = items.map((item) => closeness(body, item));
  const best = Math.max(...shares);
  return items
    .filter((_, i) => shares[i] === best)
    .sort(
      (a, b) => Number(isNew(b)) - Number(isNew(a)) || Number(isEdited(b)) - Number(isEdited(a)),
    );
}

/** Whether a frame's item is an object whose spec is not that of the step's start. */
function isEdited({ item, context }: Frame): boolean {
  const object = objectIn(item);
  if (!object?.metadata.generation) return false;
  const before = context.start(context.clusterOf(object)).of(object.kind).get(object.metadata.uid);
  return String(before?.metadata.generation) !== String(object.metadata.generation);
}

/** Whether a frame's item is an object that was created in this step. */
export function isNew({ item, context }: Frame): boolean {
  const object = objectIn(item);
  return (
    object !== undefined &&
    !context.start(context.clusterOf(object)).of(object.kind).has(object.metadata.uid)
  );
}
