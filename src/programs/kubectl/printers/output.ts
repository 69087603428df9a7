/**
 * `-o`: selects the printer for a format, and prints the default one-line result. Follows
 * cli-runtime pkg/genericclioptions/print_flags.go and printers/name.go.
 */
import type { Json, JsonObject } from '../../../lib/json.ts';
import { type Process, normalizePath } from '../../../host/index.ts';
import type { AnyFlags, Help } from '../command.ts';
import type { Context } from '../context.ts';
import { type Resource, kindName } from '../discovery.ts';
import { cmdError } from '../errors.ts';
import { metadataOf } from '../targets.ts';
import { customColumns } from './custom-columns.ts';
import { goTemplate } from './go-template.ts';
import { prettyJson, typedJson } from './json.ts';
import { kyamlText } from './kyaml.ts';
import { jsonPath, jsonPathAsJson } from './json-path.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import { differencesOf, formatNote, formatsOf } from '../release.ts';
import { dryRunWarningLines } from '../../../lib/kubernetes/builds.ts';
import { minorOf } from '../../../lib/kubernetes/releases.ts';

/** Formats an object or a list. */
export type Printer = (object: JsonObject) => string;

/** The output flags. A command may have only some of them. */
export interface OutputFlags {
  readonly output: string;
  readonly template: string;
  readonly showManagedFields: boolean;
  readonly allowMissingKeys: boolean;
  readonly noHeaders: boolean;
  /** Whether kubectl built the object as a Go struct, so that JSON keeps its field order. */
  readonly isTyped?: boolean;
}

const outputFlags = (flags: object): OutputFlags => {
  const known = flags as AnyFlags;
  return {
    output: String(known['output'] ?? ''),
    template: String(known['template'] ?? ''),
    showManagedFields: known['show-managed-fields'] === true,
    allowMissingKeys: known['allow-missing-template-keys'] !== false,
    noHeaders: known['no-headers'] === true,
  };
};

/** Returns the printer that the flags select, or undefined for the default and wide formats. */
export function printerFor(
  context: Context,
  flags: object,
  help: Help,
  isTyped = false,
): Printer | undefined {
  const wanted = { ...outputFlags(flags), isTyped };
  const equals = wanted.output.indexOf('=');
  const format = equals < 0 ? wanted.output : wanted.output.slice(0, equals);
  const argument = equals < 0 ? wanted.template : wanted.output.slice(equals + 1);
  if (format === '' && wanted.template !== '')
    return printerOf(context, 'go-template', wanted.template, wanted);
  if (format === '' || format === 'wide') return undefined;
  checkFormat(context.process, help, wanted.output);
  return printerOf(context, format, argument, wanted);
}

/** Throws unless a command supports the format of an `--output` value. */
export function checkFormat(process: Process, help: Help, output: string): void {
  const formats = formatsOf(help.flags['output'], differencesOf(process));
  if (formats.includes(output.split('=')[0] ?? '')) return;
  throw cmdError(
    `unable to match a printer suitable for the output format ${JSON.stringify(output)}, ` +
      `allowed formats are: ${formats.toSorted().join(',')}${formatNote(process, help, output)}`,
  );
}

// oxlint-disable-next-line max-params -- a format and its argument belong together
function printerOf(
  context: Context,
  format: string,
  argument: string,
  wanted: OutputFlags,
): Printer {
  const clean = (object: JsonObject) =>
    wanted.showManagedFields ? object : withoutManagedFields(object);
  const { allowMissingKeys } = wanted;
  const print =
    (template: (data: Json) => string): Printer =>
    (object) =>
      template(object);
  switch (format) {
    case 'json':
      return (object) =>
        `${wanted.isTyped === true ? typedJson(clean(object)) : prettyJson(clean(object))}\n`;
    case 'yaml':
      return yamlPrinter(clean);
    case 'kyaml':
      return (object) => kyamlText(clean(object), wanted.isTyped);
    case 'name':
      return namePrinter;
    case 'jsonpath':
      return print(jsonPath(required(argument, format), allowMissingKeys));
    case 'jsonpath-as-json':
      return print(jsonPathAsJson(required(argument, format), allowMissingKeys));
    case 'jsonpath-file':
      return print(jsonPath(fileText(context, argument, format), allowMissingKeys));
    case 'go-template-file':
    case 'templatefile':
      return print(goTemplate(fileText(context, argument, format), allowMissingKeys));
    case 'custom-columns':
      return customColumns(required(argument, format), wanted.noHeaders);
    case 'custom-columns-file':
      return customColumns(
        columnsOfFile(fileText(context, argument, format, 'template')),
        wanted.noHeaders,
      );
    default:
      return print(goTemplate(required(argument, format), allowMissingKeys));
  }
}

function required(argument: string, format: string): string {
  if (argument !== '') return argument;
  if (format.startsWith('custom-columns')) {
    throw cmdError('custom-columns format specified but no custom columns given');
  }
  if (format.startsWith('jsonpath'))
    throw cmdError('template format specified but no template given');
  throw cmdError('template format specified but no template given');
}

// oxlint-disable-next-line max-params -- `what` is for the error message
function fileText(context: Context, argument: string, format: string, what = '--template'): string {
  const path = required(argument, format);
  const text = context.process.files.read(normalizePath(path, context.process.cwd));
  if (text === undefined) {
    throw cmdError(`error reading ${what} ${path}, open ${path}: no such file or directory\n`);
  }
  return text;
}

/** Parses a custom-columns file: a line of headers and a line of paths. */
function columnsOfFile(text: string): string {
  const [headers = [], paths = []] = text
    .trim()
    .split('\n')
    .map((line) => line.trim().split(/\s+/));
  if (headers.length !== paths.length) {
    throw cmdError(
      `number of headers (${headers.length}) and field specifications (${paths.length}) don't match`,
    );
  }
  return headers.map((header, i) => `${header}:${paths[i] ?? ''}`).join(',');
}

/** Prints YAML, with `---` before every document but the first. */
function yamlPrinter(clean: (object: JsonObject) => JsonObject): Printer {
  let count = 0;
  return (object) => {
    count += 1;
    return (count > 1 ? '---\n' : '') + yamlText(clean(object));
  };
}

const namePrinter: Printer = (object) => {
  const items = object['items'] as readonly JsonObject[] | undefined;
  return (items ?? [object]).map((item) => `${qualifiedName(item)}\n`).join('');
};

/** Formats an object's name like `deployment.apps/web`. */
function qualifiedName(object: JsonObject): string {
  const [version = '', group = ''] = String(object['apiVersion'] ?? '')
    .split('/')
    .reverse();
  const kind = String(object['kind'] ?? (version === '' ? '<unknown>' : ''));
  return `${kindName({ group, kind })}/${metadataOf(object).name ?? '<unknown>'}`;
}

/** Returns the object, and its items, without metadata.managedFields. */
export function withoutManagedFields(object: JsonObject): JsonObject {
  const items = object['items'];
  const metadata = object['metadata'] as JsonObject | undefined;
  let clean = object;
  if (metadata?.['managedFields'] !== undefined) {
    const { managedFields: _, ...rest } = metadata;
    clean = { ...clean, metadata: rest };
  }
  if (!Array.isArray(items)) return clean;
  return { ...clean, items: (items as readonly JsonObject[]).map(withoutManagedFields) };
}

export type DryRun = 'none' | 'client' | 'server';

/** Parses `--dry-run` (GetDryRunStrategy). */
export function dryRunStrategy(context: Context, value: string): DryRun {
  switch (value) {
    case 'none':
    case 'client':
    case 'server':
      return value;
    case 'unchanged':
      warnOnce(context, 0, '--dry-run is deprecated and can be replaced with --dry-run=client.');
      return 'client';
    case 't':
    case 'T':
    case 'true':
    case 'TRUE':
    case 'True':
    case '1':
      warnOnce(
        context,
        14,
        `--dry-run=${value} is deprecated (boolean value) and can be ` +
          'replaced with --dry-run=client.',
      );
      return 'client';
    case 'f':
    case 'F':
    case 'false':
    case 'FALSE':
    case 'False':
    case '0':
      warnOnce(
        context,
        17,
        `--dry-run=${value} is deprecated (boolean value) and can be ` +
          'replaced with --dry-run=none.',
      );
      return 'none';
    default:
      throw cmdError(`Invalid dry-run value (${value}). Must be "none", "server", or "client".`);
  }
}

/** Logs a warning only once, because commands read the flag several times. */
function warnOnce(context: Context, lineOffset: number, text: string): void {
  const line = dryRunWarningLines[minorOf(context.release)] + lineOffset;
  context.logOnce('W', `helpers.go:${line}`, text);
}

const suffixes: Readonly<Record<DryRun, string>> = {
  none: '',
  client: ' (dry run)',
  server: ' (server dry run)',
};

/** Prints the operation done on an object, or the object itself if `-o` is set. */
export class ResultPrinter {
  private readonly context: Context;
  private readonly makePrinter: () => Printer | undefined;
  private readonly isFresh: boolean;
  private readonly dryRun: DryRun;
  private printer: Printer | undefined;

  /** With `isFresh`, each object gets a new printer, so there are no `---` separators. */
  constructor(
    context: Context,
    flags: object,
    help: Help,
    { isTyped = false, isFresh = false }: { isTyped?: boolean; isFresh?: boolean } = {},
  ) {
    this.context = context;
    this.makePrinter = () => printerFor(context, flags, help, isTyped);
    this.printer = this.makePrinter();
    this.isFresh = isFresh;
    this.dryRun = dryRunStrategy(context, String((flags as AnyFlags)['dry-run'] ?? 'none'));
  }

  get showsObject(): boolean {
    return this.printer !== undefined;
  }

  /** @param operation a past participle such as `created`. */
  report(resource: Pick<Resource, 'group' | 'kind'>, object: JsonObject, operation: string): void {
    if (this.printer !== undefined) {
      this.context.print(this.printer(object));
      if (this.isFresh) this.printer = this.makePrinter();
      return;
    }
    // The API server answers some requests, such as a Binding, with a Status that has no name.
    const kind =
      object['kind'] === 'Status' && resource.group === '' ? 'status' : kindName(resource);
    const name = metadataOf(object).name || '<unknown>';
    this.context.print(`${kind}/${name} ${operation}${suffixes[this.dryRun]}\n`);
  }
}
