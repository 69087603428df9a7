/** `kubectl get`. Follows kubectl pkg/cmd/get/get.go. */
import { humanDuration } from '../../../api/duration.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { parseTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type AnyFlags, type FlagsOf, command } from '../command.ts';
import { nextEvent } from '../connection.ts';
import type { Context } from '../context.ts';
import { type Resource, kindName, resourcePath } from '../discovery.ts';
import { ServerError, cmdError, throwIfErrors, isNotFound } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { getHelp } from '../help/get.ts';
import { printerFor } from '../printers/output.ts';
import { rawRequest } from './raw.ts';
import { sortObjects } from '../printers/sort.ts';
import { TabWriter, tableTabs } from '../../../lib/go/tab-writer.ts';
import { type Table, TablePrinter, isTable, plainTable, readTable } from '../printers/table.ts';
import {
  type Source,
  type Sources,
  fetchInfos,
  findSources,
  itemsOf,
  metadataOf,
} from '../targets.ts';
import { listPages } from '../list-pages.ts';
import type { PositionalArgs } from '../../../lib/flags/flag-types.ts';

type GetFlags = FlagsOf<(typeof getHelp)['flags']>;

/** The Accept header that asks for tables. */
export const tableAccept = ['v1', 'v1beta1']
  .map((v) => `application/json;as=Table;v=${v};g=meta.k8s.io`)
  .concat('application/json')
  .join(',');

export const get = command(getHelp, function* (context, words, flags) {
  check(context, words, flags);
  if (flags.raw !== '') return yield* rawRequest(context, 'GET', flags.raw);
  if (flags.watch || flags['watch-only']) return yield* watch(context, words, flags);
  const printer = printerFor(context, flags, getHelp);
  const found = yield* findSources(context, selectionOf(words, flags));
  if (flags.subresource !== '' && found.sources.some(({ type }) => type === 'list')) {
    throw cmdError('subresource cannot be used when bulk resources are specified');
  }
  if (printer === undefined) return yield* printTables(context, found, flags);
  const { infos, errors } = yield* fetchInfos(context, found, {
    latest: true,
    ignoreNotFound: flags['ignore-not-found'],
  });
  if (found.isSingle && errors.length > 0) throwIfErrors(errors);
  if (infos.length === 0 && flags['ignore-not-found']) return throwIfErrors(errors);
  const objects = sorted(
    infos.map(({ object }) => object),
    flags,
  );
  const [only] = objects;
  const isAlone = found.isSingle && objects.length === 1 && only !== undefined;
  context.print(printer(isAlone ? only : listOf(objects)));
  throwIfErrors(errors);
});

function check(context: Context, words: PositionalArgs, flags: GetFlags): void {
  const { args } = words;
  const isNothing = args.length === 0 && flags.filename.length === 0 && flags.kustomize === '';
  if (isNothing && flags.raw === '' && !flags.watch && !flags['watch-only']) {
    context.printError(
      'You must specify the type of resource to get. ' +
        'Use "kubectl api-resources" for a complete list of supported resources.\n\n',
    );
    throw new CommandError(
      'error: Required resource not specified.\n' +
        'Use "kubectl explain <resource>" for a detailed description of that resource ' +
        "(e.g. kubectl explain pods).\nSee 'kubectl get -h' for help and examples",
    );
  }
  if (flags.raw !== '') checkRaw(words, flags);
  if (flags['show-labels'] && flags.output !== '' && flags.output !== 'wide') {
    throw cmdError(`--show-labels option cannot be used with ${flags.output} printer`);
  }
  const hasBothColumns =
    flags['label-columns'].length > 0 && flags.output.startsWith('custom-columns');
  if (hasBothColumns && context.has('labelColumnsNeedTable')) {
    throw cmdError(`--label-columns option cannot be used with ${flags.output} printer`);
  }
  if (flags['output-watch-events'] && !flags.watch && !flags['watch-only']) {
    throw cmdError('--output-watch-events option can only be used with --watch or --watch-only');
  }
}

/** Rejects arguments and flags that conflict with `--raw`. */
function checkRaw({ args }: PositionalArgs, flags: GetFlags): void {
  if (args.length > 0) throw cmdError('arguments may not be passed when --raw is specified');
  if (flags.watch || flags['watch-only'] || flags.selector !== '') {
    throw cmdError(
      '--raw may not be specified with other flags that filter the server request or alter the output',
    );
  }
  if (flags.output !== '') throw cmdError('--raw and --output are mutually exclusive');
}

const selectionOf = ({ args }: PositionalArgs, flags: GetFlags) => ({
  args,
  filenames: flags.filename,
  isRecursive: flags.recursive,
  kustomize: flags.kustomize,
  selector: flags.selector,
  fieldSelector: flags['field-selector'],
  allNamespaces: flags['all-namespaces'],
  allowsType: true,
  isNested: true,
});

/** Wraps objects in a List, as `-o json` prints it. */
export const listOf = (items: readonly JsonObject[]): JsonObject => ({
  apiVersion: 'v1',
  items,
  kind: 'List',
  metadata: { resourceVersion: '' },
});

const sorted = (
  objects: readonly JsonObject[],
  flags: AnyFlags | GetFlags,
): readonly JsonObject[] =>
  flags['sort-by'] === '' ? objects : sortObjects(objects, String(flags['sort-by']));

interface Printable {
  readonly resource: Resource;
  readonly table: Table;
  /** The response as the server sent it. */
  readonly body: JsonObject;
}

function* printTables(context: Context, found: Sources, flags: GetFlags): Coroutine {
  const printables: Printable[] = [];
  const errors: CommandError[] = [...found.errors];
  for (const source of found.sources) {
    try {
      const tables = yield* tablesOf(context, source, flags);
      printables.push(...tables.map((one) => ({ resource: resourceOf(source), ...one })));
    } catch (error) {
      if (!(error instanceof ServerError)) throw error;
      const isIgnored = flags['ignore-not-found'] && error.status.reason === 'NotFound';
      if (!isIgnored) errors.push(error);
    }
  }
  if (flags['sort-by'] !== '' && printables.length > 1) {
    // kubectl looks for the sort field in the Table objects themselves.
    const bodies = sortObjects(
      printables.map(({ body }) => body),
      flags['sort-by'],
    );
    printables.sort((a, b) => bodies.indexOf(a.body) - bodies.indexOf(b.body));
  }
  const text = tablesText(printables, flags);
  context.print(text);
  const isQuiet = flags['ignore-not-found'] || errors.length > 0;
  if (text === '' && !isQuiet) context.printError(noResourcesMessage(context, printables, flags));
  throwIfErrors(errors);
}

const resourceOf = (source: Source): Resource =>
  source.type === 'file' ? source.info.resource : source.resource;

function noResourcesMessage(
  context: Context,
  printables: readonly Printable[],
  flags: GetFlags,
): string {
  const isInNamespace =
    !flags['all-namespaces'] && printables.every(({ resource }) => resource.isNamespaced);
  return isInNamespace
    ? `No resources found in ${context.namespace} namespace.\n`
    : 'No resources found\n';
}

function* tablesOf(
  context: Context,
  source: Source,
  flags: GetFlags,
): Coroutine<readonly Pick<Printable, 'table' | 'body'>[]> {
  const isSorted = flags['sort-by'] !== '';
  const extra = isSorted ? { includeObject: 'Object' } : undefined;
  const accept = flags['server-print'] ? tableAccept : undefined;
  // managedFields are costly to compute. A table's reader sees them only in a verbose log or a sort.
  const showsManagers = context.flags.v > 6 || /managedFields|\.\.|\*/.test(flags['sort-by']);
  const options = {
    headers: showsManagers ? {} : { 'managed-fields': 'omit' },
    limit: isSorted ? 0 : flags['chunk-size'],
    ...(accept === undefined ? {} : { accept }),
    ...(extra === undefined ? {} : { extra }),
  };
  const bodies =
    source.type === 'list'
      ? yield* listPages(context, source, options)
      : [yield* getSingle(context, source, flags.subresource, options)];
  return bodies.map((body) => ({ body, table: sortedTable(tableOf(context, body), flags) }));
}

function* getSingle(
  context: Context,
  source: Source & { type: 'name' | 'file' },
  subresource: string,
  { accept, extra }: { accept?: string; extra?: Readonly<Record<string, string>> },
): Coroutine<JsonObject> {
  const { resource, namespace, name } = source.type === 'file' ? source.info : source;
  return yield* context.request({
    path: resourcePath(resource, namespace, name, subresource),
    ...(accept === undefined ? {} : { accept }),
    ...(extra === undefined ? {} : { query: extra }),
  });
}

/** Returns the server's table, or builds one of names and ages. */
function tableOf(context: Context, body: JsonObject): Table {
  if (isTable(body)) return readTable(body);
  const objects = body['items'] === undefined ? [body] : itemsOf(body);
  return plainTable(objects, (at) => humanDuration(context.nowMs - (parseTime(at) ?? 0)));
}

function sortedTable(table: Table, flags: GetFlags): Table {
  if (flags['sort-by'] === '' || table.rows.length < 2) return table;
  const objects = table.rows.map(({ object }) => object ?? {});
  let order: readonly JsonObject[];
  try {
    order = sortObjects(objects, flags['sort-by']);
  } catch (error) {
    // In this case kubectl prints no rows and no error.
    if (error instanceof CommandError) return { ...table, rows: [] };
    throw error;
  }
  return {
    ...table,
    rows: order.map((object) => table.rows[objects.indexOf(object)] ?? { cells: [] }),
  };
}

function tableOptions(flags: GetFlags, resource: Resource, withKind: boolean) {
  return {
    isWide: flags.output === 'wide',
    noHeaders: flags['no-headers'],
    withNamespace: flags['all-namespaces'] && resource.isNamespaced,
    showLabels: flags['show-labels'],
    labelColumns: flags['label-columns'],
    ...(withKind ? { withKind: kindName(resource) } : {}),
  };
}

function tablesText(printables: readonly Printable[], flags: GetFlags): string {
  const resources = new Set(printables.map(({ resource }) => resource));
  const withKind = resources.size > 1 || flags['show-kind'];
  let text = '';
  let hasNamespaced = false;
  for (const resource of resources) {
    hasNamespaced ||= resource.isNamespaced;
    const writer = new TabWriter(tableTabs);
    // After a namespaced resource, later tables keep the NAMESPACE column.
    const withNamespace = flags['all-namespaces'] && hasNamespaced;
    const options = { ...tableOptions(flags, resource, withKind), withNamespace };
    const printer = new TablePrinter(options);
    for (const printable of printables) {
      if (printable.resource === resource) printer.print(printable.table, writer);
    }
    const part = writer.flush();
    if (part !== '' && text !== '' && !flags['no-headers']) text += '\n';
    text += part;
  }
  return text;
}

function* watch(context: Context, words: PositionalArgs, flags: GetFlags): Coroutine {
  if (flags['sort-by'] !== '') {
    context.printError(
      flags.watch
        ? 'warning: --watch requested, --sort-by will be ignored for watch events received\n'
        : 'warning: --watch-only requested, --sort-by will be ignored\n',
    );
  }
  const found = yield* findSources(context, selectionOf(words, flags));
  const { sources } = found;
  const resource = sources[0] === undefined ? undefined : resourceOf(sources[0]);
  if (resource === undefined)
    throw cmdError('resource(s) were provided, but no name was specified');
  if (sources.length > 1) {
    throwIfErrors((yield* fetchInfos(context, found, { latest: true })).errors.slice(0, 1));
    throw cmdError(
      new Set(sources.map(resourceOf)).size > 1
        ? 'you may only specify a single resource type'
        : 'watch is only supported on individual resources and resource collections - ' +
            'more than 1 resource was found',
    );
  }
  try {
    yield* watchSource(context, sources[0] as Source, flags);
  } catch (error) {
    const ignoresNotFound = flags['ignore-not-found'] && context.has('watchIgnoresNotFound');
    if (!ignoresNotFound || !isNotFound(error)) throw error;
  }
}

function* watchSource(context: Context, source: Source, flags: GetFlags): Coroutine {
  const resource = resourceOf(source);
  const printer = printerFor(context, flags, getHelp);
  const tables = new TablePrinter(tableOptions(flags, resource, false));
  const writer = new TabWriter(tableTabs);
  const show = (body: JsonObject, event: string) => {
    if (printer !== undefined) {
      const objects = body['items'] === undefined ? [body] : itemsOf(body);
      for (const object of objects) {
        context.print(printer(flags['output-watch-events'] ? { object, type: event } : object));
      }
      return;
    }
    tables.print(tableOf(context, body), writer, flags['output-watch-events'] ? event : undefined);
    context.print(writer.flush());
  };
  const accept = printer === undefined && flags['server-print'] ? tableAccept : undefined;
  const { version, query, bodies } = yield* firstState(context, source, accept);
  if (!flags['watch-only']) for (const body of bodies) show(body, 'ADDED');
  const stream = yield* context.stream({
    path: resourcePath(resource, namespaceOf(source)),
    query: { ...query, resourceVersion: version, watch: 'true' },
    ...(accept === undefined ? {} : { accept }),
  });
  let isFirst = source.type !== 'list';
  for (;;) {
    const event = yield* nextEvent(stream);
    if (event === undefined) return;
    if (event.type === 'ERROR') throw new ServerError(event.object as never);
    // A named object was already printed, so skip its first ADDED event.
    const isRepeated = isFirst && event.type === 'ADDED';
    isFirst = false;
    if (event.type !== 'BOOKMARK' && !isRepeated) show(event.object, event.type);
  }
}

const namespaceOf = (source: Source): string =>
  source.type === 'file' ? source.info.namespace : source.namespace;

function* firstState(context: Context, source: Source, accept: string | undefined) {
  if (source.type === 'list') {
    const bodies = yield* listPages(context, source, accept === undefined ? {} : { accept });
    const version = String((bodies.at(-1)?.['metadata'] as JsonObject)['resourceVersion'] ?? '0');
    const query = {
      labelSelector: source.labelSelector || undefined,
      fieldSelector: source.fieldSelector || undefined,
    };
    return { bodies, version, query };
  }
  const body = yield* getSingle(context, source, '', accept === undefined ? {} : { accept });
  const name = source.type === 'file' ? source.info.name : source.name;
  const object = isTable(body) ? (readTable(body).rows[0]?.object ?? {}) : body;
  const version = metadataOf(object).resourceVersion ?? '0';
  return { bodies: [body], version, query: { fieldSelector: `metadata.name=${name}` } };
}
