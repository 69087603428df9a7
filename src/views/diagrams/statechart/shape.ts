/** Flattens an XState machine to states and arrows. A running chart is always in an innermost state. */
import type { AnyStateMachine, AnyStateNode } from 'xstate';
import type { ChartArrow, ChartShape } from '../statechart-data.ts';

export function shapeOf({ id, root }: AnyStateMachine): ChartShape {
  const first = firstLeaf(root);
  const leaves = [first, ...leavesOf(root).filter((leaf) => leaf !== first)];
  const arrows = new Map(arrowsBelow(root).map((arrow) => [JSON.stringify(arrow), arrow]));
  return {
    id,
    states: leaves.map((leaf) => ({ id: pathOf(leaf), isFinal: leaf.type === 'final' })),
    arrows: [...arrows.values()],
  };
}

const pathOf = ({ path }: AnyStateNode): string => path.join('.');
const childrenOf = ({ states }: AnyStateNode): AnyStateNode[] => Object.values(states);

function leavesOf(node: AnyStateNode): AnyStateNode[] {
  const children = childrenOf(node);
  return children.length === 0 ? [node] : children.flatMap(leavesOf);
}

function firstLeaf(node: AnyStateNode): AnyStateNode {
  const child = node.initial.target[0];
  return child === undefined ? node : firstLeaf(child);
}

/** Returns one arrow for each innermost source of each transition that has a target. */
function arrowsBelow(node: AnyStateNode): ChartArrow[] {
  const sources = leavesOf(node).filter(({ type }) => type !== 'final');
  const own = [...[...node.transitions.values()].flat(), ...(node.always ?? [])].flatMap(
    ({ eventType: type, target: [target] = [] }) =>
      target === undefined
        ? []
        : sources.map((source) => ({
            from: pathOf(source),
            to: pathOf(firstLeaf(target)),
            type,
            event: eventOf(type, node),
          })),
  );
  return [...childrenOf(node).flatMap(arrowsBelow), ...own];
}

/** Returns `after retry` for `xstate.after.retry.ID`, and `always` for no event. */
function eventOf(type: string, { id }: AnyStateNode): string {
  const prefix = 'xstate.after.';
  if (type.startsWith(prefix)) return `after ${type.slice(prefix.length, -id.length - 1)}`;
  return type === '' ? 'always' : type;
}
