/**
 * Drops the fields whose feature gate is off, as each kind's strategy does upstream
 * (pkg/api/pod/util.go: DropDisabledPodFields), and says why a field had no effect.
 */
import type { DecodeResult } from '../../api/decode.ts';
import type { ApiObject } from '../../api/object.ts';
import { closedGateNote, missingFieldNote } from '../../api/schema/availability.ts';
import type { Container, PodSpec } from '../../api/types.gen.ts';
import type { RequestContext } from './request-context.ts';
import { minors } from '../../lib/kubernetes/releases.ts';
import { definitionOf } from '../../api/schema.ts';
import type { FieldError } from '../../api/field.ts';
import { addedInNote, differences, releaseHas } from '../../lib/kubernetes/differences.ts';
import { isSidecar } from '../../api/kinds/pod/queries.ts';

type Path = readonly (string | number)[];
type Parent = Readonly<Record<string | number, unknown>>;

/** Adds a note for each unknown field that another release has. */
export function noteUnknownFields(
  { notes, server }: RequestContext,
  { unavailable = [] }: DecodeResult,
): void {
  for (const field of unavailable) {
    const note = field.isKnown ? undefined : missingFieldNote(field, server.release);
    if (note !== undefined) notes.push(note);
  }
}

/** Values that the schema lists, but that validation rejects while their feature gate is off. */
const gatedValues = [
  {
    error: /^\w+ \S*tolerations\[\d+\]\.operator .*"(Gt|Lt)"/,
    field: ['core.v1.Toleration', 'operator'],
    gate: 'TaintTolerationComparisonOperators',
  },
  {
    error: /^StatefulSet spec\.updateStrategy .*"(Recreate)"/,
    field: ['apps.v1.StatefulSetUpdateStrategy', 'type'],
    gate: 'StatefulSetRecreateStrategy',
  },
] as const;

/** Returns the note for a validation error that is about such a value. */
export const gatedValueNotes = (kind: string, { field, message }: FieldError): string[] =>
  gatedValues.flatMap(({ error, field: [definition, key], gate }) => {
    const value = error.exec(`${kind} ${field} ${message}`)?.[1];
    if (value === undefined) return [];
    const added = minors.find((minor) =>
      definitionOf(definition, minor).fields.get(key)?.values?.includes(value),
    );
    return closedGateNote(`the value ${value}`, gate, added);
  });

/** Returns the object without its disabled fields. One that the stored object has is kept. */
export function dropDisabledFields(
  { notes, server }: RequestContext,
  object: ApiObject,
  { unavailable = [] }: DecodeResult,
  previous: ApiObject | undefined,
): ApiObject {
  let rest: unknown = object;
  const podSpecs: Path[] = [];
  for (const field of unavailable) {
    const { definition, key, path, isKnown } = field;
    if (!isKnown || valueAt(previous, path) !== undefined) continue;
    notes.push(`${missingFieldNote(field, server.release)}, so the field was dropped`);
    const parent = path.slice(0, -1);
    const isAlone = Object.keys(valueAt(rest, parent) ?? {}).length === 1;
    if (definition === 'core.v1.Volume' && key === 'image') podSpecs.push(path.slice(0, -3));
    else
      rest = replaceAt(
        rest,
        definition === 'core.v1.Lifecycle' && isAlone ? parent : path,
        undefined,
      );
  }
  // Last, because it shortens lists that the other paths point into.
  for (const path of podSpecs)
    rest = replaceAt(rest, path, withoutImageVolumes(valueAt(rest, path) as PodSpec));
  const { release } = server;
  if (
    releaseHas(release, 'dropsContainerRestartPolicy') &&
    !releaseHas(release, 'ContainerRestartRules')
  ) {
    for (const path of restartPolicyPaths(object)) {
      if (valueAt(previous, path) !== undefined) continue;
      const note = addedInNote(
        "a container's restartPolicy",
        differences.ContainerRestartRules,
        'this API server',
        release,
      );
      notes.push(`${note}, so the field was dropped`);
      rest = replaceAt(rest, path, undefined);
    }
  }
  return rest as ApiObject;
}

/** Returns the paths of the containers' restart policies in a Pod or a workload, except for sidecars. */
function restartPolicyPaths(object: ApiObject): Path[] {
  if (!/^(apps\/|batch\/)?v1$/.test(object.apiVersion)) return [];
  const places: Readonly<Record<string, string>> = {
    Pod: 'spec',
    PodTemplate: 'template.spec',
    CronJob: 'spec.jobTemplate.spec.template.spec',
  };
  const path = (places[object.kind] ?? 'spec.template.spec').split('.');
  const spec = valueAt(object, path) as PodSpec | undefined;
  return (['containers', 'initContainers'] as const).flatMap((list) =>
    (spec?.[list] ?? []).flatMap((one, index) =>
      one.restartPolicy === undefined || (list === 'initContainers' && isSidecar(one))
        ? []
        : [[...path, list, index, 'restartPolicy']],
    ),
  );
}

const valueAt = (value: unknown, path: Path): unknown =>
  path.reduce((parent, key) => (parent as Parent | undefined)?.[key], value);

/** Returns a copy with another value at a path. Undefined and an empty list delete the field. */
function replaceAt(parent: unknown, [key, ...below]: Path, value: unknown): unknown {
  if (key === undefined) return Array.isArray(value) && value.length === 0 ? undefined : value;
  if (parent === undefined) return undefined;
  const { [key]: before, ...others } = parent as Parent;
  const after = replaceAt(before, below, value);
  if (Array.isArray(parent)) return parent.map((item: unknown, at) => (at === key ? after : item));
  return after === undefined ? others : { ...(parent as Parent), [key]: after };
}

/** Removes the image volumes, together with their mounts. */
function withoutImageVolumes(spec: PodSpec): unknown {
  const images = new Set(spec.volumes?.filter(({ image }) => image).map(({ name }) => name));
  const isKept = ({ name }: { readonly name: string }) => !images.has(name);
  const unmount = (container: Container) =>
    replaceAt(container, ['volumeMounts'], container.volumeMounts?.filter(isKept));
  let rest = replaceAt(spec, ['volumes'], spec.volumes?.filter(isKept));
  for (const list of ['containers', 'initContainers', 'ephemeralContainers'] as const)
    rest = replaceAt(rest, [list], spec[list]?.map(unmount));
  return rest;
}
