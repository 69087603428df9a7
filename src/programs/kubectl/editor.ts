/**
 * Edits objects in an editor, validates them and writes them back. On errors the editor reopens.
 * Follows kubectl pkg/cmd/util/editor/editoptions.go and editor.go.
 */
import { isDeepEqual } from '../../api/equal.ts';
import { type Json, type JsonObject, isList } from '../../lib/json.ts';
import type { Process } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { Help } from './command.ts';
import type { Context } from './context.ts';
import { resourcePath } from './discovery.ts';
import { ServerError, bareMessage, cmdError, isNotFound, silentExit } from './errors.ts';
import { CommandError } from '../../lib/command-error.ts';
import { runChildProgram } from './external.ts';
import { decodeDocuments, decodeYaml, typeMetaProblem } from './manifest/decode.ts';
import { prettyJson } from './printers/json.ts';
import { compactJson } from '../../lib/go/json.ts';
import { ResultPrinter } from './printers/output.ts';
import { yamlText } from '../../lib/yaml/print.ts';
import { type Info, infoOf, metadataOf, withMetadata } from './targets.ts';
import { lastAppliedKey, patchBetween, patchType, withLastApplied } from './three-way.ts';
import { goSyntax } from '../../lib/go/text.ts';
import { differencesOf, formatNote } from './release.ts';
import { kyamlText } from './printers/kyaml.ts';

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
interface EditReason {
  readonly head: string;
  readonly causes: readonly string[];
}

/** The failures of one round of editing. */
interface EditResults {
  readonly reasons: EditReason[];
  hasNotFound: boolean;
  isRetryable: boolean;
}

/** Opens the editor repeatedly until the objects are saved or the user cancels. */
export function* editObjects(options: EditOptions, infos: readonly Info[]): Coroutine {
  const { context, flags, mode } = options;
  const { process } = context;
  const first = infos[0] as Info;
  const originals = infos.map((info) => ({ ...info, object: withoutManaged(info.object) }));
  const shown = print(
    options,
    originals.map(({ object }) => object),
  );
  let reasons: readonly EditReason[] = [];
  let text = '';
  let path = '';
  for (let isRetry = false; ; isRetry = true) {
    const head = flags.output === 'json' ? '' : header(reasons, mode);
    const before = head + (isRetry ? withoutComments(text) : shown);
    const buffer = flags['windows-line-endings'] ? before.replaceAll('\n', '\r\n') : before;
    const last = { text, path };
    path = tempFilePath(process, flags.output === 'json' ? '.json' : '.yaml');
    process.files.write(path, buffer);
    try {
      yield* launchEditor(process, path);
    } catch (error) {
      throw preservedFile(context, error, last.path);
    }
    text = process.files.read(path) ?? '';
    if (isRetry && isSame(last.text, text)) {
      throw preservedFile(context, cmdError('Edit cancelled, no valid changes were saved.'), path);
    }
    if (isRetry) process.files.remove(last.path);
    const problem = validateEdited(text);
    if (problem !== undefined) {
      reasons = [
        invalid(context, first, [
          `<nil>: Invalid value: "The edited file failed validation": ${problem}`,
        ]),
      ];
      continue;
    }
    if (isSame(buffer, text)) {
      process.files.remove(path);
      return context.printError('Edit cancelled, no changes made.\n');
    }
    const { objects, error } = decodeDocuments(text, 'edited-file');
    if (error !== undefined) {
      reasons = [{ head: `The edited file had a syntax error: ${bareMessage(error)}`, causes: [] }];
      continue;
    }
    const results: EditResults = { reasons: [], hasNotFound: false, isRetryable: false };
    try {
      yield* write(options, originals, objects, results);
    } catch (problem_) {
      throw preservedFile(context, problem_, path);
    }
    if (results.isRetryable) {
      context.printError(`You can run \`kubectl replace -f ${path}\` to try this update again.\n`);
      throw silentExit();
    }
    if (results.hasNotFound) {
      context.printError(`The edits you made on deleted resources have been saved to "${path}"\n`);
      throw silentExit();
    }
    if (results.reasons.length === 0) {
      process.files.remove(path);
      return;
    }
    ({ reasons } = results);
  }
}

const withoutManaged = (object: JsonObject): JsonObject => {
  const { managedFields: _, ...metadata } = metadataOf(object) as unknown as Record<string, Json>;
  return object['metadata'] === undefined ? object : { ...object, metadata };
};

function print(
  { context: { process }, flags: { output }, help }: EditOptions,
  objects: readonly JsonObject[],
): string {
  const hasKyaml = differencesOf(process)('kyamlOutput');
  const formats = ['json', ...(hasKyaml ? ['kyaml'] : []), 'yaml'];
  if (output !== '' && !formats.includes(output)) {
    throw cmdError(
      `unable to match a printer suitable for the output format ${JSON.stringify(output)}, ` +
        `allowed formats are: ${formats.join(',')}${formatNote(process, help, output)}`,
    );
  }
  const [first] = objects;
  const object =
    objects.length === 1 && first !== undefined
      ? first
      : { apiVersion: 'v1', items: objects, kind: 'List', metadata: {} };
  if (output === 'kyaml') return kyamlText(object);
  return output === 'json' ? `${prettyJson(object)}\n` : yamlText(object);
}

function header(reasons: readonly EditReason[], mode: EditMode): string {
  const head =
    mode === 'apply'
      ? "# Please edit the 'last-applied-configuration' annotations below.\n" +
        '# Comments are ignored. To cancel, save an empty file.\n#\n'
      : '# Please edit the object below. Comments are ignored.\n' +
        '# To cancel, save an empty file. If your change is refused,\n' +
        '# the file opens again and shows the reasons.\n#\n';
  const hashed = (text: string) => text.replace(/\n(?=[^#])/g, '\n# ');
  const shown = reasons.map(
    ({ head: why, causes }) =>
      `# ${hashed(why)}${causes.length > 0 ? ':' : ''}\n` +
      causes.map((cause) => `# * ${hashed(cause)}\n`).join('') +
      '#\n',
  );
  return head + shown.join('');
}

function withoutComments(text: string): string {
  return text
    .split('\n')
    .filter((line) => !/^\s*#(?!!)/.test(line))
    .join('\n');
}

/** Whether two files have the same content, ignoring comments. */
function isSame(a: string, b: string): boolean {
  const [x, y] = [decodeYaml(a), decodeYaml(b)];
  if (x.problem !== undefined || y.problem !== undefined) {
    return withoutComments(a) === withoutComments(b);
  }
  return isDeepEqual(x.value ?? null, y.value ?? null);
}

/** Validates a file on the client. Returns an error message, if any. */
function validateEdited(text: string): string | undefined {
  const { value, problem } = decodeYaml(withoutComments(text));
  if (problem !== undefined) return problem;
  if (value === null || value === undefined) return 'invalid object to validate';
  const items = (value as JsonObject)['items'];
  const objects =
    String((value as JsonObject)['kind']).endsWith('List') && isList(items) ? items : [value];
  const problems = objects.flatMap((object) => typeMetaProblem(object) ?? []);
  return problems.length > 1 ? `[${problems.join(', ')}]` : problems[0];
}

function tempFilePath(process: Process, extension: string): string {
  process.files.makeDirectory('/tmp');
  return `/tmp/kubectl-edit-${process.site.random.next()}${extension}`;
}

/** Runs KUBE_EDITOR, EDITOR or vi. An editor command with quotes runs through a shell. */
function* launchEditor(process: Process, path: string): Coroutine {
  const { env } = process;
  const editor = env['KUBE_EDITOR'] || env['EDITOR'] || 'vi';
  const isQuoted = editor.includes(' ') && /["'\\]/.test(editor);
  const words = isQuoted ? [env['SHELL'] || '/bin/bash', '-c'] : editor.split(' ');
  const full = isQuoted ? [...words, `${editor} ${path}`] : [...words, path];
  const code = yield* runChildProgram(process, full);
  if (code === 0) return;
  if (code === 'not found') throw cmdError(`unable to launch the editor ${JSON.stringify(editor)}`);
  const shown = isQuoted ? [...words, editor].join(' ') : editor;
  throw cmdError(`there was a problem with the editor ${JSON.stringify(shown)}`);
}

function preservedFile(context: Context, error: unknown, path: string): unknown {
  if (!(error instanceof CommandError)) return error;
  if (path !== '' && context.process.files.stat(path) !== undefined) {
    context.printError(`A copy of your changes has been stored to "${path}"\n`);
  }
  return error;
}

const shownName = ({ resource: { plural, group }, name }: Info): string =>
  `${plural}${group === '' ? '' : `.${group}`} ${JSON.stringify(name)}`;

function invalid(context: Context, info: Info, causes: readonly string[]): EditReason {
  context.printError(`error: ${shownName(info)} is invalid\n`);
  return { head: `${shownName(info)} was not valid`, causes };
}

// oxlint-disable-next-line max-params -- the state of one round of editing
function* write(
  options: EditOptions,
  originals: readonly Info[],
  objects: readonly JsonObject[],
  results: EditResults,
): Coroutine {
  const { context, flags } = options;
  const updates: Info[] = [];
  for (const object of objects) {
    const info = yield* infoOf(context, object, 'edited-file');
    const own = metadataOf(info.object).namespace;
    if (info.resource.isNamespaced && own !== context.namespace) {
      throw cmdError(
        `the namespace from the provided object ${JSON.stringify(own)} does not match ` +
          `the namespace ${JSON.stringify(context.namespace)}. You must pass '--namespace=${own ?? ''}' ` +
          'to perform this operation.',
      );
    }
    updates.push(
      flags['save-config'] === true ? { ...info, object: withLastApplied(info.object) } : info,
    );
  }
  const reporter = new ResultPrinter(context, flags, options.help);
  for (const info of updates)
    yield* writeOne(options, originals, info, { reporter, round: results });
}

interface Report {
  readonly reporter: ResultPrinter;
  readonly round: EditResults;
}

// oxlint-disable-next-line max-params -- the state of one round of editing
function* writeOne(
  options: EditOptions,
  originals: readonly Info[],
  info: Info,
  { reporter, round: results }: Report,
): Coroutine {
  const { context, mode } = options;
  if (mode === 'create') {
    const created = yield* context.create(info, info.object, queryOf(options));
    return reporter.report(info.resource, created, 'created');
  }
  const original = originals.find(
    ({ object }) => metadataOf(object).uid === metadataOf(info.object).uid,
  );
  if (original === undefined) {
    throw cmdError(
      `no original object found for &unstructured.Unstructured{Object:${goSyntax(info.object)}}`,
    );
  }
  if (isDeepEqual(original.object, info.object)) {
    return reporter.report(info.resource, info.object, 'skipped');
  }
  const body = mode === 'apply' ? annotationPatch(info.object) : patchOf(options, original, info);
  try {
    const patched = yield* context.request({
      method: 'PATCH',
      path: resourcePath(info.resource, info.namespace, info.name, options.flags.subresource),
      body,
      query: queryOf(options),
      contentType: mode === 'apply' ? 'application/merge-patch+json' : patchType(info.resource),
    });
    reporter.report(info.resource, mode === 'apply' ? info.object : patched, 'edited');
  } catch (error) {
    if (!(error instanceof ServerError) || mode === 'apply') throw error;
    recordError(context, error, info, results);
  }
}

const queryOf = ({ flags, validation }: EditOptions) => ({
  fieldManager: flags['field-manager'],
  fieldValidation: validation,
});

function patchOf({ context, flags }: EditOptions, original: Info, info: Info): JsonObject {
  const [a, b] = [original.object, info.object];
  const isOther =
    a['apiVersion'] !== b['apiVersion'] ||
    a['kind'] !== b['kind'] ||
    metadataOf(a).name !== metadataOf(b).name;
  if (isOther) throw cmdError('At least one of apiVersion, kind and name was changed');
  const patch = patchBetween(info.resource, a, b);
  if (flags['output-patch'] === true) context.print(`Patch: ${compactJson(patch)}\n`);
  return patch;
}

const annotationPatch = (object: JsonObject): JsonObject =>
  withMetadata({}, { annotations: { [lastAppliedKey]: `${compactJson(object)}\n` } });

function recordError(context: Context, error: ServerError, info: Info, results: EditResults): void {
  if (error.status.reason === 'Invalid') {
    const causes = (error.status.details?.causes ?? []).map(
      ({ field = '', message = '' }) => `${field}: ${message}`,
    );
    results.reasons.push(invalid(context, info, causes));
  } else if (isNotFound(error)) {
    results.hasNotFound = true;
    context.printError(`error: ${shownName(info)} could not be found on the server\n`);
  } else {
    results.isRetryable = true;
    context.printError(`error: ${shownName(info)} could not be patched: ${bareMessage(error)}\n`);
  }
}
