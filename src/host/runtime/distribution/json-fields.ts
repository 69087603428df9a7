/** Reads the fields of JSON from outside. A field of the wrong type counts as empty. */
import { type Json, type JsonObject, isList, isObject } from '../../../lib/json.ts';

export const textIn = (value: Json | undefined): string => (typeof value === 'string' ? value : '');
export const listIn = (value: Json | undefined): readonly Json[] => (isList(value) ? value : []);
export const objectIn = (value: Json | undefined): JsonObject => (isObject(value) ? value : {});

/** Parses JSON. Returns undefined if it is invalid. */
export function tryJson(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return undefined;
  }
}

