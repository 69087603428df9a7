/** `kubectl scale`. The rules are those of kubectl pkg/scale/scale.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagsOf, command } from '../command.ts';
import type { Context, RequestOptions } from '../context.ts';
import { bareMessage, cmdError, throwIfErrors, ServerError } from '../errors.ts';
import { scaleHelp } from '../help/scale.ts';
import { requireFlags } from '../pairs.ts';
import { ResultPrinter, dryRunStrategy } from '../printers/output.ts';
import { type Info, fetchAll, metadataOf } from '../targets.ts';
import { withField } from '../pod-spec.ts';
import { sleep } from '../../../host/index.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { attempt, retryOnConflict, startTimeout } from '../attempts.ts';
import { resourcePath } from '../discovery.ts';

type ScaleFlags = FlagsOf<(typeof scaleHelp)['flags']>;

export const scale = command(scaleHelp, function* (context, { args }, flags) {
  requireFlags(flags, 'replicas');
  if (flags.replicas < 0) {
    throw cmdError(
      'The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0',
    );
  }
  if (flags['current-replicas'] < -1) {
    throw cmdError('The --current-replicas must specify an integer of -1 or greater');
  }
  const reporter = new ResultPrinter(context, flags, scaleHelp);
  const dryRun = dryRunStrategy(context, flags['dry-run']);
  const { infos, errors } = yield* fetchAll(context, {
    args,
    filenames: flags.filename,
    isRecursive: flags.recursive,
    kustomize: flags.kustomize,
    selector: flags.selector,
    allowsType: flags.all,
  });
  if (flags['resource-version'] !== '' && infos.length > 1) {
    throw cmdError('cannot use --resource-version with multiple resources');
  }
  if (infos.length === 0) {
    if (context.has('scaleReportsNotFound')) throwIfErrors(errors);
    const why = errors.map(bareMessage).join(', ');
    throw cmdError(`no objects passed to scale${why === '' ? '' : ` ${why}`}`);
  }
  for (const info of infos) {
    if (dryRun !== 'client') yield* scaleOne(context, info, flags, dryRun === 'server');
    const { resource, object } = info;
    const isUpdated =
      context.has('scalePrintsNewReplicas') && ['', 'apps'].includes(resource.group);
    const shown = isUpdated ? withField(object, ['spec', 'replicas'], flags.replicas) : object;
    reporter.report(resource, shown, 'scaled');
  }
  throwIfErrors(errors);
});

function* scaleOne(context: Context, info: Info, flags: ScaleFlags, isDry: boolean): Coroutine {
  const path = resourcePath(info.resource, info.namespace, info.name, 'scale');
  const target = { path, query: { dryRun: isDry ? 'All' : undefined } };
  const answer = yield* retryOnConflict(300, () =>
    attempt(writeScale(context, target, flags), ServerError),
  );
  if (answer instanceof ServerError) throw answer;

  const timeoutMs = parseGoDuration(flags.timeout) ?? 0;
  if (isDry || timeoutMs <= 0) return;
  const isExpired = startTimeout(context, timeoutMs);
  while (isScalingTo(flags.replicas, yield* context.request({ path }))) {
    if (isExpired())
      throw cmdError(`timed out waiting for ${JSON.stringify(info.name)} to be synced`);
    yield* sleep(1000);
  }
}

const replicasOf = (scale: JsonObject, part: 'spec' | 'status'): number =>
  (scale[part] as { replicas?: number } | undefined)?.replicas ?? 0;

/** Whether a count is not reached yet, and no other client has asked for a different one. */
const isScalingTo = (replicas: number, scale: JsonObject): boolean =>
  replicasOf(scale, 'spec') === replicas && replicasOf(scale, 'status') !== replicas;

/** The flags that make scaling depend on the current state. */
const preconditions = [
  {
    flag: 'current-replicas',
    unset: -1,
    title: 'replicas',
    read: (scale: JsonObject) => replicasOf(scale, 'spec'),
  },
  {
    flag: 'resource-version',
    unset: '',
    title: 'resource version',
    read: (scale: JsonObject) => metadataOf(scale).resourceVersion,
  },
] as const;

/** Sets the count. With preconditions it uses a PUT, which fails if the checked state has changed. */
function* writeScale(
  context: Context,
  target: RequestOptions,
  flags: ScaleFlags,
): Coroutine<JsonObject> {
  const spec = { replicas: flags.replicas };
  const given = preconditions.filter(({ flag, unset }) => flags[flag] !== unset);
  if (given.length === 0) {
    const contentType = 'application/merge-patch+json';
    return yield* context.request({ ...target, method: 'PATCH', contentType, body: { spec } });
  }
  const current = yield* context.request({ path: target.path });
  for (const { flag, title, read } of given) {
    if (read(current) !== flags[flag])
      throw cmdError(`Expected ${title} to be ${flags[flag]}, was ${read(current)}`);
  }
  return yield* context.request({ ...target, method: 'PUT', body: { ...current, spec } });
}
