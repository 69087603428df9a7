/**
 * Edits objects in an editor, validates them and writes them back. On errors the editor reopens.
 * The rules are those of kubectl pkg/cmd/util/editor/editoptions.go.
 */
import { isDeepEqual } from '../../api/equal.ts';
import { type Json, type JsonObject, isList } from '../../lib/json.ts';
import type { Process } from '../../host/index.ts';
import type { Coroutine } from '../../kernel/index.ts';
import { cmdError, bareMessage, silentExit } from './errors.ts';
import { runChildProgram } from './external.ts';
import { decodeYaml, typeMetaProblem, decodeDocuments } from './manifest/decode.ts';
import { prettyJson } from './printers/json.ts';
import { yamlText } from '../../lib/yaml/print.ts';
import { type Info, metadataOf } from './targets.ts';
import { differencesOf, formatNote } from './release.ts';
import { kyamlText } from './printers/kyaml.ts';
import { CommandError } from '../../lib/command-error.ts';
import { attempt } from './attempts.ts';
import {
  type EditMode,
  type EditOptions,
  type EditReason,
  type Rejection,
  reportInvalid,
  saveEdits,
} from './edit-save.ts';
import { jsonAsYaml } from '../../lib/yaml/json-input.ts';

/** Opens the editor repeatedly until the objects are saved or the user cancels. */
export function* editObjects(options: EditOptions, infos: readonly Info[]): Coroutine {
  const { context } = options;
  const editor = new DraftEditor(options, infos);
  const outcome = yield* attempt(editor.run(), CommandError);
  const path = editor.draft?.path ?? '';
  if (outcome instanceof CommandError) {
    if (path !== '' && context.process.files.stat(path) !== undefined)
      context.printError(`A copy of your changes has been stored to "${path}"\n`);
    throw outcome;
  }
  if (outcome === 'unchanged' || outcome.length === 0) {
    context.process.files.remove(path);
    if (outcome === 'unchanged') context.printError('Edit cancelled, no changes made.\n');
    return;
  }
  context.printError(
    outcome.some(({ type }) => type === 'refused')
      ? `You can run \`kubectl replace -f ${path}\` to try this update again.\n`
      : `The edits you made on deleted resources have been saved to "${path}"\n`,
  );
  throw silentExit();
}

/** A temporary file, with its text before and after the user edited it. */
interface Draft {
  readonly path: string;
  readonly offered: string;
  readonly saved: string;
}

/** The result of submitting a draft. An empty list means that every object was saved. */
type Outcome = 'unchanged' | readonly Rejection[];

/** Lets the user write drafts until one is accepted, or cannot be corrected. */
class DraftEditor {
  /** The latest draft. Its file keeps the user's changes if the command fails. */
  draft: Draft | undefined;
  private readonly options: EditOptions;
  private readonly infos: readonly Info[];
  private readonly originals: readonly JsonObject[];

  constructor(options: EditOptions, infos: readonly Info[]) {
    this.options = options;
    this.infos = infos;
    this.originals = infos.map(({ object }) => withoutManaged(object));
  }

  *run(): Coroutine<Outcome> {
    let draft = yield* this.edit(print(this.options, this.originals), []);
    for (;;) {
      const outcome = yield* this.submit(draft);
      if (outcome === 'unchanged' || outcome.length === 0) return outcome;
      if (!outcome.every((one) => one.type === 'invalid')) return outcome;
      const reasons = outcome.map(({ reason }) => reason);
      draft = yield* this.edit(withoutComments(draft.saved), reasons);
    }
  }

  /** Opens a text in the editor. The result replaces the previous draft, and must differ from it. */
  private *edit(body: string, reasons: readonly EditReason[]): Coroutine<Draft> {
    const { context, flags, mode } = this.options;
    const { process } = context;
    const [extension, text] =
      flags.output === 'json' ? ['.json', body] : ['.yaml', header(reasons, mode) + body];
    const path = tempFilePath(process, extension);
    const offered = flags['windows-line-endings'] ? text.replaceAll('\n', '\r\n') : text;
    process.files.write(path, offered);
    yield* launchEditor(process, path);
    const previous = this.draft;
    this.draft = { path, offered, saved: process.files.read(path) ?? '' };
    if (previous === undefined) return this.draft;
    if (isSame(previous.saved, this.draft.saved))
      throw cmdError('Edit cancelled, no valid changes were saved.');
    process.files.remove(previous.path);
    return this.draft;
  }

  private *submit({ offered, saved }: Draft): Coroutine<Outcome> {
    const text = jsonAsYaml(saved);
    const problem = validateEdited(text);
    if (problem !== undefined) {
      const cause = `<nil>: Invalid value: "The edited file failed validation": ${problem}`;
      return [reportInvalid(this.options.context, this.infos[0] as Info, [cause])];
    }
    if (isSame(jsonAsYaml(offered), text)) return 'unchanged';
    const { objects, error } = decodeDocuments(text, 'edited-file');
    if (error === undefined) return yield* saveEdits(this.options, this.originals, objects);
    const head = `The edited file had a syntax error: ${bareMessage(error)}`;
    return [{ type: 'invalid', reason: { head, causes: [] } }];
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
  return `/tmp/kubectl-edit-${process.random.next()}${extension}`;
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
