/** The attributes that a node keeps or takes in an assignment and in a merge. */
import { describe, expect, it } from 'vitest';
import { LimitError, StepBudget } from '../../kernel/limits.ts';
import { type Node, addItem, assign, collection, scalar } from './node.ts';
import { calculate } from './operators.ts';

const text = (fields: Partial<Node> = {}): Node => ({ ...scalar('a'), ...fields });
const entry = (key: string) => text({ key: scalar(key) });
const map = (keys: string[], fields: Partial<Node> = {}): Node =>
  Object.assign(collection('map', keys.map(entry)), fields);

function assigned(node: Node, source: Node): Node {
  assign(node, source, new StepBudget(100));
  return node;
}

const merged = (node: Node, source: Node): Node =>
  calculate('*', [node, source], new StepBudget(100));

describe.each([
  ['an assignment', assigned],
  ['a merge', merged],
])('%s of maps', (_, change) => {
  it.each([
    [['a'], 'flow', '', 'flow'],
    [['a'], '', 'flow', 'flow'],
    [[], 'flow', '', ''],
  ])('with the keys %j and the styles %j and %j gives %j', (keys, own, other, style) => {
    expect(change(map(keys, { style: own }), map(['b'], { style: other })).style).toBe(style);
  });

  it.each(['anchor', 'head', 'line', 'foot'] as const)('takes the %s if there is one', (part) => {
    const results = [undefined, '', 'new'].map(
      (other) => change(map(['a'], { [part]: 'old' }), map(['b'], { [part]: other }))[part],
    );
    expect(results).toEqual(['old', '', 'new']);
  });
});

it('a merge keeps the tag and the style, whatever the other tag', () => {
  const own = { tag: '!own', style: 'flow' } as const;
  expect(merged(map(['a'], own), map(['b']))).toMatchObject(own);
});

describe('an assignment', () => {
  it.each([
    [{ style: 'single' }, { style: 'double' }, 'single'],
    [{ style: 'single', value: '' }, {}, 'single'],
    [{}, { style: 'double' }, 'double'],
    [{ style: 'single' }, { tag: '!!int' }, ''],
    [{ style: 'single', kind: 'alias' }, {}, ''],
  ])('to %j from %j gives the style %j', (own, other, style) => {
    expect(assigned(text(own), text(other)).style).toBe(style);
  });

  it('keeps the position', () => {
    const origin = { document: 1, fileIndex: 0, filename: 'f', isTogether: false };
    const position = { parent: map([]), key: scalar('k'), leading: '---', origin };
    const other = {
      parent: map(['b']),
      key: scalar('b'),
      leading: '#',
      origin: { ...origin, document: 2 },
    };
    expect(assigned(text(position), { ...scalar('1'), ...other })).toEqual({
      ...scalar('1'),
      ...position,
    });
  });

  it("shares an alias's target, and drops it for another value", () => {
    const target = text();
    const node = assigned(text(), text({ kind: 'alias', target }));
    expect(node.target).toBe(target);
    expect(assigned(node, text())).toEqual(text());
  });

  it('copies an ancestor as it was before', () => {
    const parent = map([], { line: '# parent' });
    const node = assigned(addItem(parent, text(), scalar('k')), parent);
    const [copy] = node.items;
    expect(copy).toMatchObject({ kind: 'scalar', value: 'a', key: { value: 'k' } });
    expect(copy.line).toBeUndefined();
    expect(copy.parent).toBe(node);
    expect(copy.key?.parent).toBe(node);
    expect(node.key?.parent).toBe(parent);
  });

  it.each([
    [{ style: 'double' }, '', ''],
    [{}, 'flow', 'flow'],
    [{ kind: 'map', tag: '!!map' }, 'flow', 'flow'],
    [{ kind: 'map', tag: '!!map', items: [entry('a')] }, 'flow', ''],
  ])('to %j from a parent of style %j gives the inner copy the style %j', (own, style, inner) => {
    const parent = map([], { style });
    expect(assigned(addItem(parent, text(own), scalar('k')), parent).items[0].style).toBe(inner);
  });

  it('costs a step for each copied value, and none from a node to itself', () => {
    const [node, budget] = [text(), new StepBudget(3)];
    assign(node, map(['a', 'b']), budget);
    const [first] = node.items;
    assign(node, node, budget);
    expect(budget.spent).toBe(3);
    expect(node.items[0]).toBe(first);
    expect(() => assign(node, text(), budget)).toThrow(LimitError);
  });
});
