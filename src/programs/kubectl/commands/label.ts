/** `kubectl label` and `kubectl annotate`. Follows kubectl pkg/cmd/label and pkg/cmd/annotate. */
import { isLabelValue } from '../../../api/name-rules.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { createMergePatch } from '../../../api/patch/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagsOf, command } from '../command.ts';
import type { Context } from '../context.ts';
import { resourcePath } from '../discovery.ts';
import { cmdError, throwIfErrors } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { annotateHelp } from '../help/annotate.ts';
import { labelHelp } from '../help/label.ts';
import { splitPairs } from '../pairs.ts';
import { compactJson } from '../../../lib/go/json.ts';
import { ResultPrinter, dryRunStrategy } from '../printers/output.ts';
import { type Info, fetchInfos, findSources, metadataOf, withMetadata } from '../targets.ts';

type LabelFlags = FlagsOf<(typeof labelHelp)['flags']>;

/** The differences between `label` and `annotate`. */
interface Variant {
  readonly what: 'label' | 'annotation';
  readonly field: 'labels' | 'annotations';
  readonly help: typeof labelHelp | typeof annotateHelp;
  readonly manager: string;
}

const variants = {
  label: { what: 'label', field: 'labels', help: labelHelp, manager: 'kubectl-label' },
  annotate: {
    what: 'annotation',
    field: 'annotations',
    help: annotateHelp,
    manager: 'kubectl-annotate',
  },
} as const satisfies Record<string, Variant>;

export const label = command(labelHelp, function* (context, { args }, flags) {
  yield* change(context, args, { flags, variant: variants.label });
});

export const annotate = command(annotateHelp, function* (context, { args }, flags) {
  yield* change(context, args, { flags, variant: variants.annotate });
});

interface Changes {
  readonly set: Readonly<Record<string, string>>;
  readonly remove: readonly string[];
}

interface Run {
  readonly flags: LabelFlags | FlagsOf<(typeof annotateHelp)['flags']>;
  readonly variant: Variant;
}

function* change(context: Context, args: readonly string[], run: Run): Coroutine {
  const { flags, variant } = run;
  const { resources, pairs } = splitPairs(args, variant.what);
  const changes = variant.what === 'label' ? readLabels(pairs) : readAnnotations(pairs);
  check(run, resources, changes);
  const found = yield* findSources(context, {
    args: resources,
    filenames: flags.filename,
    isRecursive: flags.recursive,
    kustomize: flags.kustomize,
    selector: flags.selector,
    fieldSelector: flags['field-selector'],
    selectAll: flags.all,
    allNamespaces: flags['all-namespaces'],
    isLocal: flags.local,
  });
  if (!found.isSingle && flags['resource-version'] !== '') {
    throw cmdError('--resource-version may only be used with a single resource');
  }
  const { infos, errors } = yield* fetchInfos(context, found, { latest: !flags.local });
  const problems: CommandError[] = [...errors];
  const reporter = new ResultPrinter(context, flags, variant.help, { isFresh: true });
  for (const info of infos) {
    try {
      const { object, done } = yield* changeOne(context, info, changes, run);
      if (flags.list) list(context, info, object, { variant, isSingle: found.isSingle });
      else reporter.report(info.resource, object, done);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      problems.push(error);
    }
  }
  throwIfErrors(problems);
}

function check(
  { flags, variant }: Run,
  resources: readonly string[],
  { set, remove }: Changes,
): void {
  if (flags.list && flags.output !== '') {
    throw cmdError('--list and --output may not be specified together');
  }
  for (const one of ['selector', 'field-selector'] as const) {
    if (flags.all && flags[one] !== '')
      throw cmdError(`cannot set --all and --${one} at the same time`);
  }
  if (flags.local && resources.length > 0) {
    throw cmdError(
      'can only use local files by -f pod.yaml or --filename=pod.json when --local=true is set',
    );
  }
  if (flags.filename.length === 0 && flags.kustomize === '') {
    if (flags.local) {
      throw cmdError('one or more files must be specified as -f pod.yaml or --filename=pod.json');
    }
    if (resources.length === 0) {
      throw cmdError(
        'one or more resources must be specified as <resource> <name> or <resource>/<name>',
      );
    }
  }
  const isEmpty = Object.keys(set).length === 0 && remove.length === 0;
  if (isEmpty && !flags.list) throw cmdError(`at least one ${variant.what} update is required`);
}

function readLabels(pairs: readonly string[]): Changes {
  const set: Record<string, string> = {};
  const remove: string[] = [];
  for (const pair of pairs) {
    if (!pair.includes('=')) {
      remove.push(pair.slice(0, -1));
      continue;
    }
    const [key = '', value = '', ...more] = pair.split('=');
    if (more.length > 0) throw cmdError(`invalid label spec: ${pair}`);
    const problems = isLabelValue(value);
    if (problems.length > 0) {
      throw cmdError(`invalid label value: ${JSON.stringify(pair)}: ${problems.join(';')}`);
    }
    set[key] = value;
  }
  if (remove.some((key) => Object.hasOwn(set, key))) {
    throw cmdError('can not both modify and remove a label in the same command');
  }
  return { set, remove };
}

function readAnnotations(pairs: readonly string[]): Changes {
  const set: Record<string, string> = {};
  const remove: string[] = [];
  for (const pair of pairs) {
    const at = pair.indexOf('=');
    if (at > 0) set[pair.slice(0, at)] = pair.slice(at + 1);
    else remove.push(pair.slice(0, -1));
  }
  if (remove.some((key) => Object.hasOwn(set, key))) {
    throw cmdError(
      'can not both modify and remove the following annotation(s) in the same command: ' +
        remove.filter((key) => Object.hasOwn(set, key)).join(', '),
    );
  }
  return { set, remove };
}

function* changeOne(context: Context, info: Info, { set, remove }: Changes, run: Run) {
  const { flags, variant } = run;
  const dryRun = dryRunStrategy(context, flags['dry-run']);
  const old = metadataOf(info.object)[variant.field] ?? {};
  const isSent = dryRun !== 'client' && !flags.local && !flags.list;
  if (isSent && variant.what === 'label') {
    for (const key of remove) {
      if (!Object.hasOwn(old, key)) context.print(`label ${JSON.stringify(key)} not found.\n`);
    }
  }
  if (!flags.overwrite) checkOverwrites(old, set, variant);
  const next: Record<string, string> = { ...old, ...set };
  for (const key of remove) delete next[key];
  const version = flags['resource-version'];
  const after = withMetadata(info.object, {
    [variant.field]: next,
    ...(version === '' ? {} : { resourceVersion: version }),
  });
  const done =
    variant.what === 'label' && context.has('labelReportsModified')
      ? labelChangeText(old, { set, remove })
      : doneText(info.object, after, run);
  if (!isSent) return { object: after, done };
  const before = version === '' ? info.object : withMetadata(info.object, { resourceVersion: '' });
  const object = yield* context.request({
    method: 'PATCH',
    path: resourcePath(info.resource, info.namespace, info.name),
    contentType: 'application/merge-patch+json',
    body: createMergePatch(before, after),
    query: {
      dryRun: dryRun === 'server' ? 'All' : undefined,
      fieldManager: flags['field-manager'] || variant.manager,
    },
  });
  return { object, done };
}

function checkOverwrites(
  old: Readonly<Record<string, string>>,
  set: Changes['set'],
  { what }: Variant,
): void {
  if (what === 'label') {
    throwIfErrors(
      Object.keys(set)
        .filter((key) => Object.hasOwn(old, key) && old[key] !== set[key])
        .map((key) =>
          cmdError(`'${key}' already has a value (${old[key]}), and --overwrite is false`),
        ),
    );
    return;
  }
  const declared = Object.keys(set)
    .filter((key) => key !== 'kubernetes.io/change-cause' && Object.hasOwn(old, key))
    .filter((key) => old[key] !== set[key])
    .map((key) => `'${key}' already has a value (${old[key]})`);
  if (declared.length > 0) {
    throw cmdError(
      '--overwrite is false but found the following declared annotation(s): ' + declared.join('; '),
    );
  }
}

/** Names the operation after the labels that really change. */
function labelChangeText(old: Changes['set'], { set, remove }: Changes): string {
  const removes = remove.some((key) => Object.hasOwn(old, key));
  if (Object.keys(set).some((key) => old[key] !== set[key]))
    return removes ? 'modified' : 'labeled';
  return removes ? 'unlabeled' : 'not labeled';
}

function doneText(before: JsonObject, after: JsonObject, { flags, variant }: Run): string {
  if (variant.what === 'annotation') return 'annotated';
  const [old, next] = [compactJson(before), compactJson(after)];
  if (old === next) return 'not labeled';
  return !flags.overwrite && next.length < old.length ? 'unlabeled' : 'labeled';
}

function list(
  context: Context,
  info: Info,
  object: JsonObject,
  { variant, isSingle }: { variant: Variant; isSingle: boolean },
): void {
  const { kind, group } = info.resource;
  if (!isSingle) context.print(`Listing ${variant.field} for ${kind}.${group}/${info.name}:\n`);
  const pairs = metadataOf(object)[variant.field] ?? {};
  for (const key of Object.keys(pairs).sort()) {
    context.print(`${isSingle ? '' : ' '}${key}=${pairs[key] ?? ''}\n`);
  }
}
