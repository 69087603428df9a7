/** Converts a statechart's definition to JSON that `createMachine` and Stately's editor can load. */
import type { AnyStateMachine } from 'xstate';
import type { Json, JsonObject } from '../../lib/json.ts';

/** An action that XState's `assign` or `emit` has created. */
interface BuiltInAction {
  readonly type?: string;
  readonly assignment?: unknown;
  readonly event?: unknown;
}

/** Functions have no JSON form, so guards, actions and delays appear by name. */
export function jsonConfigOf({ config }: AnyStateMachine): JsonObject {
  const { context, ...rest } = config as Record<string, unknown>;
  // A context that is computed from the input has no value of its own.
  return convert(typeof context === 'object' ? { context, ...rest } : rest) as JsonObject;
}

function convert(value: unknown): Json {
  if (typeof value === 'function') return nameAction(value as BuiltInAction);
  if (Array.isArray(value)) return value.map(convert);
  if (value === undefined || value === Infinity) return null;
  if (typeof value !== 'object' || value === null) return value as Json;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, convert(each)]));
}

/** Returns a name such as `emit enqueue` or `assign graceMs`. */
function nameAction({ type, event, assignment }: BuiltInAction): string {
  if (type === 'xstate.emit' && typeof event === 'object')
    return `emit ${(event as { readonly type: string }).type}`;
  if (type === 'xstate.assign' && typeof assignment === 'object')
    return `assign ${Object.keys(assignment as object).join(', ')}`;
  throw new Error('a guard or a computed action must be declared with a name in `setup`');
}
