/** What a learner typed or clicked, as expressions see it: `answer`. */
import type { ApiObject } from '../api/object.ts';
import type { ToldObject } from '../world/session-file.ts';
import type { AnswerRule } from './lesson.ts';
import { valueOf } from './values.ts';

export type Told = string | ToldObject;

/** A session may come from anywhere. */
export const isTold = (value: unknown): value is Told =>
  typeof value === 'string' ||
  (typeof value === 'object' && value !== null && 'kind' in value && 'name' in value);

/** Gives null for what cannot be an answer of this type, or is gone. */
export function toldValue(
  asks: AnswerRule['type'],
  told: Told,
  objectsOf: (kind: string) => Iterable<ApiObject>,
): unknown {
  if (typeof told !== 'string') {
    return asks === 'object' ? (objectTold(told, objectsOf) ?? null) : null;
  }
  // A Chinese keyboard types digits of its own: ３.
  const text = told.normalize('NFKC').trim();
  if (asks === 'text') return text;
  return asks === 'number' ? (numberIn(text) ?? null) : null;
}

/** Returns the number in an answer, which may have its label or unit beside it: `ttl=62`, `3 Pods`. */
function numberIn(answer: string): number | bigint | undefined {
  const text = /^(?:\p{L}+\s*[=:\s]\s*)?([+-]?[\d.,]*\d)[\p{L}\s]*[.。]?$/u.exec(answer)?.[1] ?? '';
  if (/^[+-]?\d+$/.test(text)) return BigInt(text);
  return /^[+-]?\d+[.,]\d+$/.test(text) ? Number(text.replace(',', '.')) : undefined;
}

/** A machine is its node: the stage shows them as one. */
function objectTold(
  { kind, name, namespace }: ToldObject,
  objectsOf: (kind: string) => Iterable<ApiObject>,
): unknown {
  for (const object of objectsOf(kind === 'machine' ? 'Node' : kind)) {
    const { metadata } = object;
    if (metadata.name === name && metadata.namespace === namespace) return valueOf(object);
  }
  return undefined;
}
