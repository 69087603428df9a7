/** Reads a YAML syntax tree of a known shape. Scalars keep their text, and an error has its line. */
import { nearMiss } from '../near-miss.ts';
import type { SyntaxNode } from './syntax-tree.ts';

export class ShapeError extends Error {
  /** From 1. */
  readonly line: number;

  constructor(message: string, line: number) {
    super(message);
    this.line = line;
  }
}

/** A node, with its name and line for messages. */
export interface LocatedNode {
  readonly node: SyntaxNode;
  readonly name: string;
  readonly line: number;
  /** The characters that may still be read. It bounds what aliases can repeat. */
  readonly budget: { left: number };
}

export type Reader<Value> = (place: LocatedNode) => Value;
export type FieldReaders<Value> = {
  readonly [Name in keyof Value]-?: Reader<NonNullable<Value[Name]>>;
};

export function fail({ line }: LocatedNode, message: string): never {
  throw new ShapeError(message, line);
}

const quote = (text: string): string =>
  JSON.stringify(text.length > 60 ? `${text.slice(0, 60)}...` : text);

/** Returns the items of a list, or the values of a map with their keys as names. */
export function childrenOf(parent: LocatedNode): readonly LocatedNode[] {
  const { budget } = parent;
  return parent.node.entries.map(({ first, key, value }) => {
    const node = value.target ?? value;
    const place = {
      node,
      name: key?.text ?? `an item of ${parent.name}`,
      line: first.line + 1,
      budget,
    };
    budget.left -= 1 + node.text.length + (key?.text.length ?? 0);
    return budget.left < 0 ? fail(place, 'its aliases make the file too large') : place;
  });
}

export const text: Reader<string> = (place) =>
  place.node.kind === 'scalar'
    ? place.node.text
    : fail(place, `${place.name} must be text: put it in quotes`);

/** @param wanted completes the sentence "NAME must be". */
export const textThat =
  (isValid: (text: string) => boolean, wanted: string): Reader<string> =>
  (place) =>
    isValid(text(place))
      ? text(place)
      : fail(place, `${place.name} must be ${wanted}, not ${quote(text(place))}`);

export function integer(min: number, max: number): Reader<number> {
  const isValid = (value: string): boolean =>
    /^\d+$/.test(value) && Number(value) >= min && Number(value) <= max;
  return (place) => Number(textThat(isValid, `a number from ${min} to ${max}`)(place));
}

export const listOf =
  <Item>(read: Reader<Item>): Reader<readonly Item[]> =>
  (place) =>
    place.node.kind === 'seq'
      ? childrenOf(place).map(read)
      : fail(place, `${place.name} must be a list, such as [a, b]`);

/** Reads a map with any keys. An empty value counts as an empty map. */
export const mapOf =
  <Value>(
    read: Reader<Value>,
    checkKey: Reader<string> = text,
  ): Reader<Readonly<Record<string, Value>>> =>
  (place) => {
    if (place.node.kind === 'seq' || place.node.text !== '')
      fail(place, `${place.name} must have fields, such as {name: value}`);
    const values = new Map<string, Value>();
    for (const [index, child] of childrenOf(place).entries()) {
      const key = place.node.entries[index]?.key ?? child.node;
      checkKey({ ...child, node: key, name: `a key of ${place.name}` });
      if (values.has(child.name)) fail(child, `${quote(child.name)} occurs twice`);
      values.set(child.name, read(child));
    }
    return Object.fromEntries(values);
  };

/** Reads a map with known keys, all of which are optional. */
export function recordOf<Value>(readers: FieldReaders<Value>): Reader<Partial<Value>> {
  const known = new Map(Object.entries<Reader<unknown>>(readers));
  return mapOf((place) => {
    const read = known.get(place.name);
    if (read !== undefined) return read(place);
    const similar = nearMiss(place.name, known.keys());
    const advice =
      similar === undefined ? `use ${[...known.keys()].join(', ')}` : `did you mean "${similar}"?`;
    return fail(place, `unknown field ${quote(place.name)}; ${advice}`);
  }) as Reader<Partial<Value>>;
}
