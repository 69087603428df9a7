/**
 * A patch as somebody typed it. Follows apimachinery pkg/util/yaml ToJSON: what begins with `{` is
 * JSON and stays as it is. As YAML, `{spec:{replicas:3}}`, of which a shell has eaten the quotes, would
 * be an object with one strange key, and the patch would change nothing and report success.
 */
import { isTooDeep } from '../../lib/depth.ts';
import { goJsonError } from '../../lib/go/json-syntax.ts';
import type { Json, JsonObject } from '../../lib/json.ts';
import { failed } from './errors.ts';
import { decodeYaml } from './manifest/decode.ts';

export interface PatchText {
  /** Of JSON that is none, the text: the server is to judge it. */
  readonly value: Json;
  /** What is wrong with the YAML, in go-yaml's words. */
  readonly problem?: string;
  /** What is wrong with the JSON, in the words of Go's encoding/json. */
  readonly jsonProblem?: string;
}

export function readPatch(text: string): PatchText {
  if (!/^\s*\{/.test(text)) {
    const { value = null, problem } = decodeYaml(text);
    return problem === undefined ? { value } : { value, problem };
  }
  try {
    const value = JSON.parse(text) as Json;
    if (!isTooDeep(value)) return { value };
  } catch {
    // Go says it in other words.
  }
  return { value: text, jsonProblem: goJsonError(text) };
}

/** Complains of broken JSON as the libraries do that kubectl merges with on its own machine. */
export function checkLocalPatch({ jsonProblem }: PatchText, type: string): void {
  if (jsonProblem === undefined) return;
  if (type === 'json') throw failed(jsonProblem);
  throw failed(type === 'merge' ? 'Invalid JSON Patch' : 'invalid JSON document');
}

/** The object of `--overrides`. */
export function readOverrides(text: string, type: string): JsonObject {
  const patch = readPatch(text);
  checkLocalPatch(patch, type);
  const { value, problem } = patch;
  if (problem !== undefined || value === null || typeof value !== 'object') {
    throw failed('Invalid JSON Patch');
  }
  return value as JsonObject;
}
