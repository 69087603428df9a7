/** Pairs each part of a value with its schema, and with the same part before an update. */
import { type Json, isList, isObject } from '../../lib/json.ts';
import { at, child } from '../field.ts';
import {
  type JsonSchema,
  cacheBySchema,
  declaredSchema,
  mapValueSchema,
  propertySchema,
} from './json-schema.ts';

/** A value, or a part of it that has a schema. */
export interface ValueNode {
  readonly schema: JsonSchema;
  readonly value: Json;
  /** The value before the update, if it can be identified. */
  readonly old: Json | undefined;
  readonly parent: ValueNode | undefined;
  /** The key or index in the parent. At the top, the path of the whole value. */
  readonly key: string | number;
}

export const topNode = (schema: JsonSchema, value: Json, old?: Json, path = ''): ValueNode => ({
  schema,
  value,
  old,
  parent: undefined,
  key: path,
});

/** Returns the node of an object's member, or undefined if it is absent or has no schema. */
export function memberNode(parent: ValueNode, key: string): ValueNode | undefined {
  const schema = propertySchema(parent.schema, key);
  const value = memberOf(parent.value, key);
  if (!schema || value === undefined) return undefined;
  return { schema, value, old: memberOf(parent.old, key), parent, key };
}

const memberOf = (value: Json | undefined, key: string): Json | undefined =>
  isObject(value) ? value[key] : undefined;

/** Returns the nodes of a list's items. */
export function itemNodes(parent: ValueNode): readonly ValueNode[] {
  const schema = parent.schema.items;
  if (!schema || !isList(parent.value)) return [];
  return parent.value.map((value, key) => ({
    schema,
    value,
    old: findOldItem(parent, value),
    parent,
    key,
  }));
}

/** Finds an item in the old list. Only the keys of a `map` list identify an item. */
function findOldItem({ schema, old }: ValueNode, item: Json): Json | undefined {
  if (!isList(old) || !isObject(item) || schema['x-kubernetes-list-type'] !== 'map')
    return undefined;
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  return old.find((other) => isObject(other) && keys.every((key) => other[key] === item[key]));
}

/** Returns a path such as `spec.ports[0].labels[app]`. */
export function pathOf({ parent, key }: ValueNode): string {
  if (parent === undefined) return String(key);
  const isProperty = typeof key === 'string' && declaredSchema(parent.schema, key) !== undefined;
  return isProperty ? child(pathOf(parent), key) : at(pathOf(parent), key);
}

interface NodeSelector {
  /** Whether a value with this schema can have a matching node. */
  readonly occursIn: (schema: JsonSchema) => boolean;
  /** Returns the matching nodes, each before those inside it. */
  readonly select: (top: ValueNode) => readonly ValueNode[];
}

/** Creates a search for nodes by their schema. The search skips parts that cannot have a match. */
export function createNodeSelector(matches: (schema: JsonSchema) => boolean): NodeSelector {
  const occursIn: NodeSelector['occursIn'] = cacheBySchema((schema) => {
    const parts = [schema.items, mapValueSchema(schema), ...Object.values(schema.properties ?? {})];
    return matches(schema) || parts.some((part) => part && occursIn(part));
  });
  function search(node: ValueNode | undefined, found: ValueNode[]): ValueNode[] {
    if (node === undefined || !occursIn(node.schema)) return found;
    if (matches(node.schema)) found.push(node);
    if (isObject(node.value)) for (const key in node.value) search(memberNode(node, key), found);
    else for (const item of itemNodes(node)) search(item, found);
    return found;
  }
  return { occursIn, select: (top) => search(top, []) };
}
