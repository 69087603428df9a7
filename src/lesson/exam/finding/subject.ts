/** Tells from the form of an expression which object, file or field it reads. */
import type { ASTNode } from '@marcbachmann/cel-js';
import { serialize } from '../../../api/cel/serialize.ts';
import { isComparison } from '../../goals/functions/access/index.ts';
import { kindOfVariable } from '../../goals/resources.ts';
import type { Subject } from './finding.ts';

export interface Source extends Subject {
  /** An expression that is true if the named object exists. */
  readonly exists?: string;
  /** Whether it is read from the state at the start of the task. */
  readonly isAtStart?: true;
}

/** The sources of the variables of the enclosing macros. */
export type Sources = ReadonlyMap<string, Source | undefined>;

/** The part of its first argument that each function returns. */
const partsOfObjects: Readonly<Record<string, string>> = {
  podsOf: 'pods',
  startPodsOf: 'pods',
  podsSelectedBy: 'pods',
  runningContainersOf: 'pods[].containers',
  containerOf: 'containers',
  envOf: 'env',
  envSourcesOf: 'env',
  commandOf: 'command',
  mountAt: 'volumeMounts',
  securityContextOf: 'securityContext',
  portOf: 'port',
};

/** Returns undefined for a literal, and for a value that is computed from several sources. */
export function sourceOf(node: ASTNode, sources: Sources): Source | undefined {
  switch (node.op) {
    case 'id':
      return sources.has(node.args) ? sources.get(node.args) : variable(node.args);
    case '.': {
      const [object, field] = node.args;
      if (object.op === 'id' && object.args === 'start')
        return { ...variable(field), isAtStart: true };
      const source = sourceOf(object, sources);
      return source && withField(source, field);
    }
    case '[]':
      return indexed(node, node.args, sources);
    case 'call': {
      const [name, [first, ...rest]] = node.args;
      if (isComparison(name))
        return { comparison: name, ...(first?.op === 'value' && { name: String(first.args) }) };
      const source = first && sourceOf(first, sources);
      const part = partsOfObjects[name];
      if (source && part !== undefined) {
        const keys = rest.map((each) => (each.op === 'value' ? `[${String(each.args)}]` : ''));
        return withField(source, part + keys.join(''));
      }
      return source && name === 'size' ? { ...source, isCount: true } : source;
    }
    case 'rcall':
      return called(node, node.args, sources);
    default:
      return undefined;
  }
}

function variable(name: string): Source {
  const kind = kindOfVariable(name);
  return kind === undefined ? { field: name } : { kind };
}

export const withField = (source: Source, field: string): Source => ({
  ...source,
  field: source.field === undefined ? field : `${source.field}.${field}`,
});

/** Returns the source of a list's items. */
export const itemOf = (list: Source | undefined): Source | undefined =>
  list?.field === undefined ? list : { ...list, field: `${list.field}[]` };

function indexed(node: ASTNode, [of, index]: [ASTNode, ASTNode], sources: Sources) {
  const source = sourceOf(of, sources);
  if (source === undefined) return undefined;
  const { field, ...whole } = source;
  const key = index.op === 'value' ? index.args : undefined;
  if (typeof key !== 'string') return itemOf(source);
  if (source.kind !== undefined && field === undefined)
    return { ...source, name: key, exists: `has(${serialize(node)}.metadata)` };
  if (source.kind !== undefined) return withField(source, key);
  if (field === 'custom') return { ...whole, kind: key };
  if (field === 'machines') return { ...whole, machine: key };
  return field === 'files' ? { ...whole, file: key } : withField(source, key);
}

function called(
  node: ASTNode,
  [method, receiver, [item, body]]: [string, ASTNode, ASTNode[]],
  sources: Sources,
): Source | undefined {
  const source = sourceOf(receiver, sources);
  if (source && method === 'size') return { ...source, isCount: true };
  const key = body ?? item;
  if (source && method === 'byName' && key?.op === 'value' && typeof key.args === 'string') {
    if (source.field !== undefined) return { ...source, field: `${source.field}[${key.args}]` };
    return { ...source, name: key.args, exists: `${serialize(node)} != null` };
  }
  if (source === undefined || item?.op !== 'id' || body === undefined) return source;
  if (method === 'map')
    return sourceOf(body, new Map(sources).set(item.args, itemOf(source))) ?? source;
  const isOfObjects = method === 'filter' && source.kind && source.field === undefined;
  const name = isOfObjects ? nameIn(body) : undefined;
  return name === undefined ? source : { ...source, name, exists: `size(${serialize(node)}) > 0` };
}

export const conjunctsOf = (node: ASTNode): ASTNode[] =>
  node.op === '&&' ? node.args.flatMap(conjunctsOf) : [node];

/** Returns the name that a condition requires of an object. */
export const nameIn = (condition: ASTNode): string | undefined =>
  conjunctsOf(condition)
    .map((each) => /^\w+\.metadata\.name == "([^"]+)"$/.exec(serialize(each))?.[1])
    .find((name) => name !== undefined);
