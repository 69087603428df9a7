/**
 * Sends edited objects to the server. The rules are those of kubectl
 * pkg/cmd/util/editor/editoptions.go.
 */
import { isDeepEqual } from '../../api/equal.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { compactJson } from '../../lib/go/json.ts';
import { goSyntax } from '../../lib/go/text.ts';
import type { JsonObject } from '../../lib/json.ts';
import { tryRequest } from './attempts.ts';
import type { Help } from './command.ts';
import type { Context } from './context.ts';
import { resourcePath } from './discovery.ts';
import { ServerError, bareMessage, cmdError } from './errors.ts';
import { ResultPrinter } from './printers/output.ts';
import { type Info, infoOf, metadataOf, namespaceMismatch } from './targets.ts';
import { lastAppliedKey, patchBetween, patchType, withLastApplied } from './three-way.ts';

/** Whether edited objects are patched, created, or stored as the last applied configuration. */
export type EditMode = 'normal' | 'create' | 'apply';

export interface EditFlags {
  readonly output: string;
  readonly 'windows-line-endings': boolean;
  readonly 'save-config'?: boolean;
  readonly 'output-patch'?: boolean;
  readonly 'field-manager': string;
  readonly subresource?: string;
}

/** The options of one `kubectl edit`. */
export interface EditOptions {
  readonly context: Context;
  readonly mode: EditMode;
  readonly flags: EditFlags;
  readonly help: Help;
  /** `Strict`, `Warn`, `Ignore`. */
  readonly validation: string;
}

/** A reason for reopening the editor. */
export interface EditReason {
  readonly head: string;
  readonly causes: readonly string[];
}

/** An edit that was not saved. The user can correct only an invalid one in the editor. */
export type Rejection =
  | { readonly type: 'invalid'; readonly reason: EditReason }
  | { readonly type: 'missing' | 'refused' };

/** Creates or patches the edited objects, and prints the result for each. */
export function* saveEdits(
  options: EditOptions,
  originals: readonly JsonObject[],
  edited: readonly JsonObject[],
): Coroutine<readonly Rejection[]> {
  const { context, mode, flags, help, validation } = options;
  const infos: Info[] = [];
  for (const object of edited) infos.push(yield* locate(options, object));
  const reporter = new ResultPrinter(context, flags, help);
  const query = { fieldManager: flags['field-manager'], fieldValidation: validation };
  const rejections: Rejection[] = [];
  for (const info of infos) {
    const { resource, namespace, name, object } = info;
    if (mode === 'create') {
      reporter.report(resource, yield* context.create(info, object, query), 'created');
      continue;
    }
    const patch = planPatch(options, originals, info);
    if (patch === undefined) {
      reporter.report(resource, object, 'skipped');
      continue;
    }
    if (mode === 'normal' && flags['output-patch'])
      context.print(`Patch: ${compactJson(patch.body)}\n`);
    const path = resourcePath(resource, namespace, name, flags.subresource || undefined);
    const answer = yield* tryRequest(context, { method: 'PATCH', path, query, ...patch });
    if (!(answer instanceof ServerError))
      reporter.report(resource, mode === 'apply' ? object : answer, 'edited');
    else if (mode === 'apply') throw answer;
    else rejections.push(reportServerError(context, info, answer));
  }
  return rejections;
}

/** Finds an edited object's place on the server, which must be in the command's namespace. */
function* locate({ context, flags }: EditOptions, object: JsonObject): Coroutine<Info> {
  const info = yield* infoOf(context, object, 'edited-file');
  if (info.resource.isNamespaced && info.namespace !== context.namespace)
    throw namespaceMismatch(info.namespace, context.namespace);
  return flags['save-config'] ? { ...info, object: withLastApplied(info.object) } : info;
}

/** Returns the patch that saves an object, or undefined if the object has not changed. */
function planPatch(
  { mode }: EditOptions,
  originals: readonly JsonObject[],
  { resource, object }: Info,
): { contentType: string; body: JsonObject } | undefined {
  const original = originals.find((one) => metadataOf(one).uid === metadataOf(object).uid);
  if (original === undefined) {
    throw cmdError(
      `no original object found for &unstructured.Unstructured{Object:${goSyntax(object)}}`,
    );
  }
  if (isDeepEqual(original, object)) return undefined;
  if (mode === 'apply') {
    const annotations = { [lastAppliedKey]: `${compactJson(object)}\n` };
    return { contentType: 'application/merge-patch+json', body: { metadata: { annotations } } };
  }
  if (identityOf(original) !== identityOf(object))
    throw cmdError('At least one of apiVersion, kind and name was changed');
  return { contentType: patchType(resource), body: patchBetween(resource, original, object) };
}

const identityOf = (object: JsonObject): string =>
  JSON.stringify([object['apiVersion'], object['kind'], metadataOf(object).name]);

function reportServerError(context: Context, info: Info, error: ServerError): Rejection {
  const { reason, details } = error.status;
  if (reason === 'Invalid') {
    const causes = details?.causes?.map(({ field = '', message = '' }) => `${field}: ${message}`);
    return reportInvalid(context, info, causes ?? []);
  }
  const isMissing = reason === 'NotFound';
  const action = isMissing ? 'found on the server' : `patched: ${bareMessage(error)}`;
  context.printError(`error: ${shownName(info)} could not be ${action}\n`);
  return { type: isMissing ? 'missing' : 'refused' };
}

/** Prints that an object is invalid, and returns the rejection that reopens the editor. */
export function reportInvalid(context: Context, info: Info, causes: readonly string[]): Rejection {
  context.printError(`error: ${shownName(info)} is invalid\n`);
  return { type: 'invalid', reason: { head: `${shownName(info)} was not valid`, causes } };
}

const shownName = ({ resource: { plural, group }, name }: Info): string =>
  `${plural}${group === '' ? '' : `.${group}`} ${JSON.stringify(name)}`;
