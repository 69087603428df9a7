/** Chooses the item of a list that comes closest to a condition. */
import type { ASTNode } from '@marcbachmann/cel-js';
import type { Frame } from './frame.ts';
import { isNearName } from './near-names.ts';
import { conjunctsOf, type Loop, loopOf } from './syntax.ts';
import { objectIn } from './values.ts';

/** Returns the share of a condition that is met, from 0 to 1. */
export function closeness(node: ASTNode, frame: Frame): number {
  if (frame.holds(node)) return 1;
  if (node.op === '&&') return mean(conjunctsOf(node).map((each) => closeness(each, frame)));
  if (node.op === '||') return Math.max(...node.args.map((each) => closeness(each, frame)));
  if (node.op === '==') {
    const [actual, want] = node.args.map((each) => frame.valueOf(each));
    return typeof actual === 'string' && typeof want === 'string' && isNearName(actual, want)
      ? 0.5
      : 0;
  }
  const loop = loopOf(node);
  if (loop === undefined) return 0;
  const shares = frame.enter(loop).map((item) => closeness(loop.body, item));
  return loop.method === 'all' ? mean(shares) : Math.max(0, ...shares);
}

const mean = (shares: readonly number[]): number =>
  shares.reduce((sum, share) => sum + share, 0) / (shares.length || 1);

/** Returns the items that are equally close, those created in this step first. */
export function nearestItems({ body }: Loop, items: readonly Frame[]): Frame[] {
  if (items.length < 2) return [...items];
  const shares = items.map((item) => closeness(body, item));
  const best = Math.max(...shares);
  return items
    .filter((_, i) => shares[i] === best)
    .sort((a, b) => Number(isNew(b)) - Number(isNew(a)));
}

/** Whether a frame's item is an object that was created in this step. */
export function isNew({ item, context }: Frame): boolean {
  const object = objectIn(item);
  return (
    object !== undefined &&
    !context.start(context.clusterOf(object)).of(object.kind).has(object.metadata.uid)
  );
}
