/**
 * `patches`, `patchesStrategicMerge` and `patchesJson6902`.
 * Follows kustomize api/internal/builtins/Patch*Transformer.go.
 */
import { type Json, type JsonObject, isList } from '../../../lib/json.ts';
import { PatchError, jsonPatch } from '../../../api/patch/index.ts';
import { hasDefinition, schemaOf } from '../../../api/schema.ts';
import { bareMessage, cmdError } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import { readObjects, readYaml12 } from './documents.ts';
import type { Kustomization, Patch, Selector } from './kustomization.ts';
import type { Loader } from './loader.ts';
import { mergeInto } from './merge.ts';
import { Resource, idText } from './resource.ts';
import type { ResMap } from './resources.ts';

/** Applies `patchesStrategicMerge`. Each entry is inline YAML or a file. */
export function mergePatches(
  resources: ResMap,
  { patchesStrategicMerge = [] }: Kustomization,
  loader: Loader,
): void {
  const patches = patchesStrategicMerge.flatMap((source) => {
    try {
      return readObjects(source);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      return readObjects(loader.load(source));
    }
  });
  for (const object of patches) {
    const patch = new Resource(object);
    apply(resources.getById(patch.id), patch, resources);
    resources.dropEmpty();
  }
}

/** Applies `patchesJson6902`. */
export function jsonPatches(
  resources: ResMap,
  { patchesJson6902 = [] }: Kustomization,
  loader: Loader,
): void {
  for (const { target = {}, path, patch } of patchesJson6902) {
    const text = path === undefined ? (patch ?? '') : loader.load(path);
    const operations = readYaml12(text) as Json;
    for (const resource of resources.select(target)) applyJsonPatch(resource, operations);
  }
}

/** Applies one entry of `patches`: a strategic merge patch or a JSON patch. */
export function applyPatchEntry(resources: ResMap, entry: Patch, loader: Loader): void {
  const { text, source } = read(entry, loader);
  const { objects, operations } = parsePatch(text, source);
  if (objects === undefined)
    return applyJsonPatchToTargets(resources, operations ?? null, { entry, source });
  const { target, options = {} } = entry;
  const patches = objects.map((object) => {
    const patch = new Resource(object);
    patch.allowsNameChange = options['allowNameChange'] === true;
    patch.allowsKindChange = options['allowKindChange'] === true;
    return patch;
  });
  if (target === undefined) {
    for (const patch of patches) apply(match(resources, patch), patch, resources);
    return;
  }
  const [patch] = patches;
  if (patches.length > 1) {
    throw cmdError(
      'Multiple Strategic-Merge Patches in one `patches` entry is not allowed to set ' +
        `\`patches.target\` field: ${source}`,
    );
  }
  if (patch === undefined) return;
  for (const resource of resources.select(target)) apply(resource, patch, resources);
}

function match(resources: ResMap, patch: Resource): Resource {
  try {
    return resources.getById(patch.id);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw cmdError(
      `no resource matches strategic merge patch ${JSON.stringify(idText(patch.id))}: ` +
        bareMessage(error),
    );
  }
}

interface PatchSource {
  readonly text: string;
  /** The patch's description in error messages. */
  readonly source: string;
}

function read(entry: Patch, loader: Loader): PatchSource {
  const patch = entry.patch?.trim() ?? '';
  const path = entry.path ?? '';
  if (patch === '' && path === '')
    throw misconfigured(entry, `must specify one of patch and path in\n${yamlText(entry as Json)}`);
  if (patch !== '' && path !== '') {
    throw misconfigured(
      entry,
      `patch and path can't be set at the same time\n${yamlText(entry as Json)}`,
    );
  }
  if (patch !== '') return { text: patch, source: `[patch: ${JSON.stringify(patch)}]` };
  try {
    return { text: loader.load(path), source: `[path: ${JSON.stringify(path)}]` };
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    throw misconfigured(
      entry,
      `failed to get the patch file from path(${path}): ${bareMessage(error)}`,
    );
  }

  function misconfigured(config: Patch, why: string): CommandError {
    return cmdError(
      'trouble configuring builtin PatchTransformer with config: `\n' +
        `${yamlText(config as Json)}\`: ${why}`,
    );
  }
}

function parsePatch(
  text: string,
  source: string,
): {
  readonly objects?: readonly JsonObject[];
  readonly operations?: Json;
} {
  let objects: readonly JsonObject[] | undefined;
  try {
    objects = readObjects(text);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
  }
  if (objects !== undefined) return { objects };
  const operations = /^\s*\[|^\s*-/.test(text) ? readOrNothing(text) : undefined;
  if (isList(operations)) return { operations };
  throw cmdError(
    'trouble configuring builtin PatchTransformer with config: `\n' +
      `${yamlText(configOf(source))}\`: unable to parse SM or JSON patch from ${source}`,
  );
}

function readOrNothing(text: string): Json | undefined {
  try {
    return readYaml12(text);
  } catch {
    return undefined;
  }
}

/** Reconstructs the entry from its description. */
function configOf(source: string): JsonObject {
  const [, key = 'patch', quoted = '""'] = /^\[(path|patch): (.*)\]$/s.exec(source) ?? [];
  return { [key]: JSON.parse(quoted) as string };
}

function applyJsonPatchToTargets(
  resources: ResMap,
  operations: Json,
  { entry, source }: { entry: Patch; source: string },
): void {
  const { target } = entry as { target?: Selector };
  if (target === undefined) throw cmdError(`must specify a target for JSON patch ${source}`);
  for (const resource of resources.select(target)) {
    resource.storePreviousId();
    applyJsonPatch(resource, operations);
  }
}

/** Applies a JSON patch. kustomize's library treats `replace` of a missing field as `add`. */
function applyJsonPatch(resource: Resource, operations: Json): void {
  const lenient = (operations as readonly JsonObject[]).map((one): Json =>
    one['op'] === 'replace' && !/\/(?:\d+|-)$/.test(String(one['path']))
      ? { ...one, op: 'add' }
      : one,
  );
  try {
    resource.object = jsonPatch(resource.object, lenient) as JsonObject;
  } catch (error) {
    if (!(error instanceof PatchError)) throw error;
    throw cmdError(error.message);
  }
}

/** Merges a patch into an object. It keeps its namespace, and its name and kind unless allowed. */
function apply(resource: Resource, patch: Resource, { schemas }: ResMap): void {
  const { name, namespace, kind, object } = resource;
  const { group, version } = resource.gvk;
  if (patch.allowsNameChange || patch.allowsKindChange) resource.storePreviousId();
  const definition = `${group === '' ? 'core' : group.split('.')[0]}.${version}.${kind}`;
  const builtIn = schemas === undefined && hasDefinition(definition);
  const schema = builtIn ? schemaOf(definition) : schemas?.(resource.gvk);
  const { apiVersion: _, ...change } = patch.object;
  const merged = mergeInto(object, change, schema) as JsonObject | undefined;
  resource.object = merged ?? {};
  if (merged === undefined || Object.keys(merged).length === 0) return;
  if (!patch.allowsKindChange) resource.object = { ...merged, kind };
  resource.setMetadata({
    ...(patch.allowsNameChange ? {} : { name }),
    namespace: namespace === '' ? undefined : namespace,
  });
}
