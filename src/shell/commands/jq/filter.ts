/** The syntax tree of a jq filter. */
import type { Json } from '../../../lib/json.ts';

export type Filter =
  | { readonly type: 'identity' }
  | { readonly type: 'literal'; readonly value: Json }
  | { readonly type: 'text'; readonly format: string; readonly parts: readonly (string | Filter)[] }
  | { readonly type: 'format'; readonly name: string }
  | { readonly type: 'index'; readonly of: Filter; readonly key: Filter }
  | { readonly type: 'slice'; readonly of: Filter; readonly from?: Filter; readonly to?: Filter }
  | { readonly type: 'each'; readonly of: Filter }
  | { readonly type: 'variable'; readonly name: string }
  | { readonly type: 'call'; readonly name: string; readonly args: readonly Filter[] }
  | { readonly type: 'array'; readonly of?: Filter }
  | { readonly type: 'object'; readonly entries: readonly (readonly [Filter, Filter])[] }
  | { readonly type: 'minus'; readonly of: Filter }
  | { readonly type: 'try'; readonly of: Filter; readonly otherwise?: Filter }
  | { readonly type: 'if'; readonly condition: Filter; readonly yes: Filter; readonly no: Filter }
  | {
      readonly type: 'binary';
      readonly operator: string;
      readonly left: Filter;
      readonly right: Filter;
    }
  | { readonly type: 'as'; readonly of: Filter; readonly pattern: Pattern; readonly body: Filter }
  | {
      readonly type: 'reduce' | 'foreach';
      readonly of: Filter;
      readonly pattern: Pattern;
      readonly start: Filter;
      readonly update: Filter;
      readonly extract: Filter;
    }
  | { readonly type: 'def'; readonly definition: Definition; readonly body: Filter };

/** A destructuring pattern. */
export type Pattern =
  | { readonly name: string }
  | { readonly items: readonly Pattern[] }
  | { readonly fields: readonly (readonly [Filter, Pattern])[] };

export interface Definition {
  readonly name: string;
  readonly params: readonly string[];
  readonly body: Filter;
}

/** Whether a filter's output certainly contains nothing from its input. */
export function isIndependent(filter: Filter): boolean {
  switch (filter.type) {
    case 'literal':
    case 'variable':
      return true;
    case 'index':
      return isIndependent(filter.of) && isIndependent(filter.key);
    case 'array':
      return filter.of === undefined || isIndependent(filter.of);
    case 'object':
      return filter.entries.flat().every(isIndependent);
    case 'text':
      return filter.parts.every((part) => typeof part === 'string' || isIndependent(part));
    default:
      return false;
  }
}
