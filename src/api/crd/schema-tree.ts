/** A definition's schema as a tree, in which each node knows its position. */
import { type FieldError, at, child, invalid, required } from '../field.ts';
import {
  type JsonSchema,
  isEmbeddedResource,
  mapValueSchema,
  resourceFields,
} from './json-schema.ts';

const branchLists = ['allOf', 'oneOf', 'anyOf'] as const;
type Step =
  | 'root'
  | 'additionalProperties'
  | 'properties'
  | 'items'
  | 'not'
  | (typeof branchLists)[number];

export interface SchemaNode {
  readonly schema: JsonSchema;
  readonly parent: SchemaNode | undefined;
  /** The parent's keyword that holds this node. */
  readonly step: Step;
  /** The name or index, if that keyword holds several nodes. */
  readonly key: string | undefined;
  readonly path: string;
  readonly children: readonly SchemaNode[];
}

export const buildSchemaTree = (schema: JsonSchema, path: string): SchemaNode =>
  buildNode(schema, path, 'root');

function buildNode(
  schema: JsonSchema,
  path: string,
  step: Step,
  key?: string,
  parent?: SchemaNode,
): SchemaNode {
  const children: SchemaNode[] = [];
  const node = { schema, parent, step, key, path, children };
  function add(part: JsonSchema | undefined, step: Step, key?: string): void {
    if (part !== undefined && part !== null)
      children.push(buildNode(part, pathBelow(node, step, key), step, key, node));
  }
  add(mapValueSchema(schema), 'additionalProperties');
  for (const name in schema.properties) add(schema.properties[name], 'properties', name);
  add(schema.not, 'not');
  for (const list of branchLists) schema[list]?.forEach((branch, i) => add(branch, list, `${i}`));
  add(schema.items, 'items');
  return node;
}

/** Returns the path of a node's keyword, or of one entry in it. */
export const pathBelow = ({ path }: SchemaNode, keyword: string, key?: string | number): string =>
  key === undefined ? child(path, keyword) : at(child(path, keyword), key);

/** Returns the nodes from the root down to this one. */
export const lineageOf = (node: SchemaNode): readonly SchemaNode[] =>
  node.parent ? [...lineageOf(node.parent), node] : [node];

const branchSteps: ReadonlySet<Step> = new Set(['not', ...branchLists]);

/** Whether a node describes the same value as its parent, not a part of it. */
export const isBranch = ({ step }: SchemaNode): boolean => branchSteps.has(step);

/** Whether a node is the apiVersion, kind or metadata of the root or of an embedded resource. */
export const isResourceField = ({ key = '', parent }: SchemaNode): boolean =>
  resourceFields.has(key) &&
  !!parent &&
  (parent.step === 'root' || isEmbeddedResource(parent.schema));

export const isRootResourceField = (node: SchemaNode): boolean =>
  node.parent?.step === 'root' && isResourceField(node);

/** Returns an error unless the node has the type that a condition calls for. */
export function requireType(
  node: SchemaNode,
  wanted: string,
  condition: string,
): FieldError | undefined {
  const { type } = node.schema;
  if (type === wanted) return undefined;
  const [field, detail] = [pathBelow(node, 'type'), `must be ${wanted} if ${condition}`];
  return type ? invalid(field, type, detail) : required(field, detail);
}
