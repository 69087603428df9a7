/**
 * `kubectl diff`: compares the live objects with the result of applying the files, in the format of
 * the `diff -u -N` that kubectl runs. Follows kubectl pkg/cmd/diff/diff.go.
 */
import type { JsonObject } from '../../../lib/json.ts';
import { formatMicroTime } from '../../../kernel/calendar.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagsOf, command } from '../command.ts';
import type { Context } from '../context.ts';
import { resourcePath } from '../discovery.ts';
import { bareMessage, isNotFound, silentExit } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { diffHelp } from '../help/diff.gen.ts';
import { withoutManagedFields } from '../printers/output.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import { type Info, fetchAll, metadataOf, withMetadata } from '../targets.ts';
import { patchToApply, patchType, withoutNulls } from '../three-way.ts';
import { unifiedDiff } from '../../../lib/unified-diff.ts';

type DiffFlags = FlagsOf<(typeof diffHelp)['flags']>;

export const diff = command(diffHelp, function* (context, { args }, flags) {
  if (args.length > 0) {
    throw new CommandError(
      `error: Unexpected args: [${args.join(' ')}]\n` +
        "See 'kubectl diff -h' for help and examples",
      2,
    );
  }
  if (flags['force-conflicts'] && !flags['server-side']) {
    throw new CommandError('error: --force-conflicts only works with --server-side', 2);
  }
  if (flags.filename.length === 0 && flags.kustomize === '') {
    throw new CommandError('error: must specify one of -f and -k', 2);
  }
  let hasDifference = false;
  try {
    const { infos, errors } = yield* fetchAll(context, {
      args,
      filenames: flags.filename,
      isRecursive: flags.recursive,
      kustomize: flags.kustomize,
    });
    for (const info of infos)
      hasDifference = (yield* diffOne(context, info, flags)) || hasDifference;
    const [problem] = errors;
    if (problem !== undefined) throw problem;
  } catch (error) {
    // Exit code 1 means differences, so failures use a higher code.
    if (!(error instanceof CommandError)) throw error;
    throw new CommandError(
      error.message === '' ? '' : `error: ${bareMessage(error)}`,
      error.code + 1,
    );
  }
  if (hasDifference) throw silentExit(1);
});

function* diffOne(context: Context, info: Info, flags: DiffFlags): Coroutine<boolean> {
  let live: JsonObject | undefined;
  try {
    live = yield* context.get(info.resource, info.namespace, info.name);
  } catch (error) {
    if (!isNotFound(error)) throw error;
  }
  const merged = yield* mergedWith(context, info, live, flags);
  const { resource, namespace, name } = info;
  const file = [resource.group, resource.version, resource.kind, namespace, name]
    .filter((part) => part !== '')
    .join('.');
  const clean = (object: JsonObject | undefined) =>
    object === undefined ? '' : yamlText(maskForDiff(object, flags));
  const [before, after] = [clean(live), clean(merged)];
  if (before === after) return false;
  const id = String(1_000_000_000 + (context.nowMs % 3_000_000_000));
  const time = `${formatMicroTime(context.nowMs).slice(0, 26).replace('T', ' ')}000 +0000`;
  const [from, to] = [`/tmp/LIVE-${id}/${file}`, `/tmp/MERGED-${id}/${file}`];
  context.print(`diff -u -N ${from} ${to}\n--- ${from}\t${time}\n+++ ${to}\t${time}\n`);
  context.print(unifiedDiff(before, after));
  return true;
}

/** Returns the result of applying the file as a server-side dry run. */
function* mergedWith(
  context: Context,
  info: Info,
  live: JsonObject | undefined,
  flags: DiffFlags,
): Coroutine<JsonObject> {
  const { resource, namespace, name, object } = info;
  const defaultManager = flags['server-side'] ? 'kubectl' : 'kubectl-client-side-apply';
  const fieldManager = flags.changed.has('field-manager') ? flags['field-manager'] : defaultManager;
  const query = { dryRun: 'All', fieldManager };
  if (flags['server-side']) {
    return yield* context.request({
      method: 'PATCH',
      path: resourcePath(resource, namespace, name),
      body: object,
      contentType: 'application/apply-patch+yaml',
      query: { ...query, force: String(flags['force-conflicts']) },
    });
  }
  if (live === undefined) {
    return yield* context.create(info, withoutNulls(object), query);
  }
  // An applied object always has an annotations map, so a file without one must not remove it.
  const { annotations = {} } = metadataOf(object);
  const patch = patchToApply(resource, live, withMetadata(object, { annotations }));
  if (Object.keys(patch).length === 0) return live;
  return yield* context.request({
    method: 'PATCH',
    path: resourcePath(resource, namespace, name),
    query,
    contentType: patchType(resource),
    body: withMetadata(patch, { resourceVersion: metadataOf(live).resourceVersion }),
  });
}

/** Removes managed fields and masks a Secret's values. */
function maskForDiff(object: JsonObject, flags: DiffFlags): JsonObject {
  const clean = flags['show-managed-fields'] ? object : withoutManagedFields(object);
  const data = clean['data'] as JsonObject | undefined;
  if (clean['kind'] !== 'Secret' || data === undefined) return clean;
  return { ...clean, data: Object.fromEntries(Object.keys(data).map((key) => [key, '***'])) };
}
