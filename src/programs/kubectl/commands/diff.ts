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
import { diffHelp } from '../help/diff.ts';
import { withoutManagedFields } from '../printers/output.ts';
import { yamlText } from '../../../lib/yaml/print.ts';
import { type Info, fetchAll, metadataOf, withMetadata } from '../targets.ts';
import { patchToApply, patchType, withoutNulls } from '../three-way.ts';
import { unifiedDiff } from '../../../lib/diff/unified-diff.ts';
import { notSimulatedError } from '../settings.ts';
import { prunableKinds, visitPruned } from './apply-prune.ts';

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
  const compare = (info: Info, versions: Versions) => {
    const text = diffText(context, info, versions);
    hasDifference ||= text !== '';
    context.print(text);
  };
  try {
    if (context.process.env['KUBECTL_EXTERNAL_DIFF'])
      throw notSimulatedError('KUBECTL_EXTERNAL_DIFF');
    const { selector } = flags;
    const { infos, errors } = yield* fetchAll(context, {
      args,
      filenames: flags.filename,
      isRecursive: flags.recursive,
      kustomize: flags.kustomize,
      selector,
    });
    const applied: Info[] = [];
    for (const info of infos) {
      const live = yield* liveObject(context, info);
      compare(info, maskForDiff([live, yield* mergedWith(context, info, live, flags)], flags));
      applied.push({ ...info, object: live ?? info.object });
    }
    const [problem] = errors;
    if (problem !== undefined) throw problem;
    if (flags.prune) {
      const prunable = yield* prunableKinds(context, flags['prune-allowlist']);
      yield* visitPruned(context, { applied, prunable, selector }, (info) =>
        compare(info, [info.object]),
      );
    }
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

function* liveObject(context: Context, info: Info): Coroutine<JsonObject | undefined> {
  try {
    return yield* context.get(info.resource, info.namespace, info.name);
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}

/** The live object and the result of applying. Undefined where there is no object. */
type Versions = readonly (JsonObject | undefined)[];

/** Returns the output of `diff` for one object, which is empty if nothing changes. */
function diffText(
  { nowMs }: Context,
  { resource, namespace, name }: Info,
  versions: Versions,
): string {
  const file = [resource.group, resource.version, resource.kind, namespace, name]
    .filter((part) => part !== '')
    .join('.');
  const [before = '', after = ''] = versions.map((object) => object && yamlText(object));
  if (before === after) return '';
  const id = String(1_000_000_000 + (nowMs % 3_000_000_000));
  const time = `${formatMicroTime(nowMs).slice(0, 26).replace('T', ' ')}000 +0000`;
  const [from, to] = [`/tmp/LIVE-${id}/${file}`, `/tmp/MERGED-${id}/${file}`];
  const head = `diff -u -N ${from} ${to}\n--- ${from}\t${time}\n+++ ${to}\t${time}\n`;
  return head + unifiedDiff(before, after);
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

/** Removes managed fields, and masks a Secret's values so that only their changes show. */
function maskForDiff(versions: Versions, flags: DiffFlags): Versions {
  const [before, after] = versions.map((object) => object?.['data'] as JsonObject | undefined);
  const isChanged = (key: string) =>
    before?.[key] !== undefined && after?.[key] !== undefined && before[key] !== after[key];
  return versions.map((object, at) => {
    if (object === undefined) return undefined;
    const clean = flags['show-managed-fields'] ? object : withoutManagedFields(object);
    const data = clean['data'] as JsonObject | undefined;
    if (clean['kind'] !== 'Secret' || data === undefined || flags['show-secrets']) return clean;
    const changed = at === 0 ? '*** (before)' : '*** (after)';
    const masked = Object.keys(data).map((key) => [key, isChanged(key) ? changed : '***'] as const);
    return { ...clean, data: Object.fromEntries(masked) };
  });
}
