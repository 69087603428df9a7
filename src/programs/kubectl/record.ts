/**
 * `--record` stores the command in the annotation that `rollout history` shows. It is deprecated
 * and hidden, but many tutorials use it. Follows cli-runtime pkg/genericclioptions/record_flags.go.
 *
 * Simplified (kubectl --record): The annotation is added to the request that changes the object.
 * Only `kubectl scale` sends a separate request for it.
 */
import type { JsonObject } from '../../lib/json.ts';
import type { FlagTable } from '../../lib/flags/flags.ts';

/** The commands that have the flag. */
const recorders = new Set([
  'annotate',
  'apply',
  'autoscale',
  'create',
  'edit',
  'expose',
  'label',
  'patch',
  'run',
  'scale',
  'set env',
  'set image',
  'set resources',
  'set selector',
  'set serviceaccount',
  'set subject',
]);

/** Returns the flag if the command has it. `--help` does not show it. */
export const recordFlag = (path: string): FlagTable =>
  recorders.has(path.replace(/^kubectl /, ''))
    ? { record: { type: 'boolean', default: false, usage: '' } }
    : {};

export const recordWarning =
  'Flag --record has been deprecated, --record will be removed in the future\n';

/** Formats the command line, with its flags at the end in their long form. */
export function changeCause(
  path: string,
  {
    args,
    flags,
  }: {
    readonly args: readonly string[];
    readonly flags: Readonly<Record<string, unknown>> & { readonly changed: ReadonlySet<string> };
  },
): string {
  const given = [...flags.changed].map((name) => ` --${name}=${String(flags[name])}`);
  return [path, ...args].join(' ') + given.join('');
}

const key = 'kubernetes.io/change-cause';

/** Adds the change-cause annotation to a request body. */
export function withChangeCause(body: JsonObject, cause: string): JsonObject {
  const metadata = (body['metadata'] ?? {}) as JsonObject;
  const annotations = { ...(metadata['annotations'] as JsonObject | undefined), [key]: cause };
  return { ...body, metadata: { ...metadata, annotations } };
}
