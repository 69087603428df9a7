/**
 * `kubectl apply`, client-side and server-side. Follows kubectl pkg/cmd/apply/apply.go, patcher.go.
 */
import type { JsonObject } from '../../../lib/json.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagsOf, command } from '../command.ts';
import type { Context } from '../context.ts';
import { checkCascade, deleteOptions } from '../delete-options.ts';
import { groupVersion, resourcePath, resourceAndKind } from '../discovery.ts';
import {
  ServerError,
  bareMessage,
  cmdError,
  isConflict,
  isNotFound,
  throwIfErrors,
} from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { applyHelp } from '../help/apply.ts';
import { type DryRun, ResultPrinter, dryRunStrategy, printerFor } from '../printers/output.ts';
import { type Info, fetchAll, metadataOf } from '../targets.ts';
import {
  applyPatch,
  lastAppliedKey,
  patchToApply,
  withLastApplied,
  withoutNulls,
  patchLocally,
} from '../three-way.ts';
import { listOf } from './get.ts';
import {
  applyEditLastApplied,
  applySetLastApplied,
  applyViewLastApplied,
} from './apply-last-applied.ts';
import { migrateToServerSideApply } from './apply-migrate.ts';
import { prunableKinds, prune } from './apply-prune.ts';
import { ApplySet } from './apply-set.ts';
import { checkValidate, fieldValidation } from '../validate-flag.ts';

export type ApplyFlags = FlagsOf<(typeof applyHelp)['flags']> & { readonly applyset?: string };

export const apply = command(
  applyHelp,
  function* (context, { args }, flags) {
    if (args.length > 0) {
      throw new CommandError(
        `error: Unexpected args: [${args.join(' ')}]\n` +
          "See 'kubectl apply -h' for help and examples",
      );
    }
    if (flags.filename.length === 0 && flags.kustomize === '') {
      throw cmdError('must specify one of -f and -k');
    }
    if (flags.filename.length > 0 && flags.kustomize !== '') {
      throw cmdError('only one of -f or -k can be specified');
    }
    const dryRun = dryRunStrategy(context, flags['dry-run']);
    check(flags, dryRun);
    const applySet = yield* ApplySet.fromFlags(context, flags);
    const prunable =
      flags.prune && !applySet ? yield* prunableKinds(context, flags['prune-allowlist']) : [];
    const { infos, errors } = yield* fetchAll(context, {
      args,
      filenames: flags.filename,
      isRecursive: flags.recursive,
      kustomize: flags.kustomize,
      validates: flags.validate !== 'false' && flags.validate !== 'ignore',
      selector: flags.selector,
    });
    if (infos.length === 0 && errors.length === 0) throw cmdError('no objects passed to apply');
    const problems: CommandError[] = [...errors];
    const applied: Info[] = [];
    // kubectl reports an invalid output format only after it has applied everything.
    const formatError = formatProblem(context, flags);
    const reporter = new ResultPrinter(
      context,
      formatError === undefined ? flags : { ...flags, output: 'json' },
      applyHelp,
    );
    for (const info of applySet ? yield* applySet.addMembers(infos) : infos) {
      try {
        applied.push(yield* applyOne({ context, flags, dryRun, reporter }, info));
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
        problems.push(error);
      }
    }
    throwIfErrors(problems);
    if (formatError !== undefined) throw formatError;
    if (reporter.showsObject) printApplied(reporter, applied);
    if (applySet) yield* applySet.prune(applied);
    else if (flags.prune) yield* prune(context, flags, { applied, prunable });
  },
  [applyEditLastApplied, applySetLastApplied, applyViewLastApplied],
);

function formatProblem(context: Context, flags: ApplyFlags): CommandError | undefined {
  try {
    printerFor(context, flags, applyHelp);
    return undefined;
  } catch (error) {
    if (error instanceof CommandError) return error;
    throw error;
  }
}

function check(flags: ApplyFlags, dryRun: DryRun): void {
  checkCascade(flags.cascade);
  checkValidate(flags.validate);
  const isServerSide = flags['server-side'];
  if (flags['force-conflicts'] && !isServerSide) {
    throw cmdError('--force-conflicts only works with --server-side');
  }
  if (dryRun === 'client' && isServerSide) {
    throw cmdError(
      "--dry-run=client doesn't work with --server-side " +
        '(did you mean --dry-run=server instead?)',
    );
  }
  if (isServerSide && flags.force) throw cmdError('--force cannot be used with --server-side');
  if (dryRun === 'server' && flags.force)
    throw cmdError('--dry-run=server cannot be used with --force');
  if (flags.all && flags.selector !== '') {
    throw cmdError('cannot set --all and --selector at the same time');
  }
  if (flags.prune && !flags.applyset && !flags.all && flags.selector === '') {
    throw cmdError(
      'all resources selected for prune without explicitly passing --all. To prune all ' +
        'resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    );
  }
  if (flags.prune && flags.force) throw cmdError('--force cannot be used with --prune');
}

function printApplied(reporter: ResultPrinter, applied: readonly Info[]): void {
  const objects = applied.map(({ object }) => object);
  const [first] = applied;
  if (first === undefined) return;
  reporter.report(first.resource, applied.length === 1 ? first.object : listOf(objects), '');
}

interface ApplyRun {
  readonly context: Context;
  readonly flags: ApplyFlags;
  readonly dryRun: DryRun;
  readonly reporter: ResultPrinter;
}

const objectName = ({ resource, name }: Info): string => `${resource.plural}/${name}`;

function* applyOne(run: ApplyRun, info: Info): Coroutine<Info> {
  if (info.name === '' && metadataOf(info.object).generateName) {
    throw cmdError(
      `from ${metadataOf(info.object).generateName ?? ''}: cannot use generate name with apply`,
    );
  }
  if (run.flags['server-side']) return yield* applyOnServer(run, info);
  const { context, dryRun } = run;
  // Fail before the request: a path without a name would address the whole collection.
  if (info.name === '') {
    throw cmdError(
      `error when retrieving current configuration of:\n${describeInfo(info)}\n` +
        `from server for: "${info.source}": resource name may not be empty`,
    );
  }
  let current: JsonObject;
  try {
    current = yield* context.get(info.resource, info.namespace, info.name);
  } catch (error) {
    if (isNotFound(error)) return yield* create(run, info);
    throw error instanceof ServerError
      ? addSourceToError(
          error,
          `retrieving current configuration of:\n` + `${describeInfo(info)}\nfrom server for:`,
          info.source,
        )
      : error;
  }
  const modified = withLastApplied(info.object);
  if (dryRun === 'client' && !context.has('applyPatchesLocally'))
    return printResult(run, { ...info, object: current }, 'configured');
  if (metadataOf(current).annotations?.[lastAppliedKey] === undefined) {
    context.printError(
      `Warning: resource ${objectName(info)} is missing the ${lastAppliedKey} ` +
        'annotation which is required by kubectl apply. kubectl apply should only be used on ' +
        'resources created declaratively by either kubectl create --save-config or kubectl apply. ' +
        'The missing annotation will be patched automatically.\n',
    );
  }
  const patch = patchToApply(info.resource, current, modified);
  if (Object.keys(patch).length === 0)
    return printResult(run, { ...info, object: current }, 'unchanged');
  if (dryRun === 'client') {
    const merged = patchLocally(info.resource, current, patch);
    return printResult(run, { ...info, object: merged }, 'configured');
  }
  const object = yield* applyPatch(context, info, patch, {
    ...query(run, 'kubectl-client-side-apply'),
    current,
    modified,
    force: run.flags.force,
    deletion: deleteOptions(run.flags.cascade, run.flags['grace-period']),
    timeoutMs: parseGoDuration(run.flags.timeout) ?? 0,
  });
  warnIfDeleting(run, { ...info, object });
  return printResult(run, { ...info, object }, 'configured');
}

function* create(run: ApplyRun, info: Info): Coroutine<Info> {
  const { context, dryRun } = run;
  const body = withoutNulls(withLastApplied(info.object));
  if (dryRun === 'client') return printResult(run, { ...info, object: body }, 'created');
  try {
    const object = yield* context.create(info, body, query(run, 'kubectl-client-side-apply').query);
    return printResult(run, { ...info, object }, 'created');
  } catch (error) {
    throw error instanceof ServerError
      ? addSourceToError(error, 'error when creating', info.source)
      : error;
  }
}

const query = ({ flags, dryRun }: ApplyRun, manager: string) => ({
  query: {
    dryRun: dryRun === 'server' ? 'All' : undefined,
    fieldManager: flags.changed.has('field-manager') ? flags['field-manager'] : manager,
    fieldValidation: fieldValidation(flags.validate),
  },
});

const describeInfo = ({ resource, namespace, name }: Info): string =>
  `${resourceAndKind(resource)}\nName: ${JSON.stringify(name)}, Namespace: ${JSON.stringify(namespace)}`;

/** Adds the source file to a server error (cmdutil.AddSourceToErr). */
export function addSourceToError(error: ServerError, verb: string, source: string): CommandError {
  if (source === '') return error;
  const head = `${verb.startsWith('error') ? verb : `error when ${verb}`} ${JSON.stringify(source)}`;
  if (error.status.reason === 'Invalid' && error.status.details !== undefined) return error;
  return new ServerError({ ...error.status, message: `${head}: ${bareMessage(error)}` });
}

function warnIfDeleting({ context }: ApplyRun, info: Info): void {
  if (metadataOf(info.object).deletionTimestamp === undefined) return;
  context.printError(
    `Warning: Detected changes to resource ${info.name} ` + 'which is currently being deleted.\n',
  );
}

function printResult({ reporter }: ApplyRun, info: Info, done: string): Info {
  if (!reporter.showsObject) reporter.report(info.resource, info.object, done);
  return info;
}

const conflictAdvice = `Another manager owns each of these fields.
You have three choices:
* Take the fields over:
  apply again with \`--force-conflicts\`.
* Leave the fields to their managers:
  delete them from your manifest,
  and apply again.
* Share the fields:
  put their current values into your manifest.
  A shared field stays until its last manager removes it.
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;

function* applyOnServer(run: ApplyRun, info: Info): Coroutine<Info> {
  const { context, flags } = run;
  const manager = flags.changed.has('field-manager') ? flags['field-manager'] : 'kubectl';
  const patch = (body: JsonObject, fieldManager: string) =>
    context.request({
      method: 'PATCH',
      path: resourcePath(info.resource, info.namespace, info.name, flags.subresource),
      contentType: 'application/apply-patch+yaml',
      body,
      query: {
        ...query(run, manager).query,
        fieldManager,
        force: String(flags['force-conflicts']),
      },
    });
  let object: JsonObject;
  try {
    object = yield* patch(info.object, manager);
  } catch (error) {
    if (!(error instanceof ServerError) || !isConflict(error)) throw error;
    throw cmdError(`${error.status.message ?? ''}\n${conflictAdvice}`);
  }
  const annotation = metadataOf(object).annotations?.[lastAppliedKey];
  if (manager === 'kubectl' && annotation !== undefined && !isMigrated(object)) {
    const { name, namespace } = metadataOf(object);
    const annotations = { [lastAppliedKey]: annotation };
    object = yield* patch(
      {
        apiVersion: groupVersion(info.resource),
        kind: info.resource.kind,
        metadata: { annotations, name, ...(namespace === undefined ? {} : { namespace }) },
      },
      'kubectl-last-applied',
    );
  }
  if (
    run.dryRun === 'none' &&
    (yield* migrateToServerSideApply(context, info, { object, manager }))
  ) {
    object = yield* patch(info.object, manager);
  }
  warnIfDeleting(run, { ...info, object });
  return printResult(run, { ...info, object }, 'serverside-applied');
}

/** Whether a server-side apply manager already owns the annotation. */
const isMigrated = (object: JsonObject): boolean =>
  (metadataOf(object).managedFields ?? []).some(
    ({ operation, fieldsV1 }) =>
      operation === 'Apply' && JSON.stringify(fieldsV1 ?? {}).includes(lastAppliedKey),
  );
