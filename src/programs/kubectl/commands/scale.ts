/** `kubectl scale`. Follows kubectl pkg/cmd/scale/scale.go and pkg/scale/scale.go. */
import type { JsonObject } from '../../../lib/json.ts';
import { sleep } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagsOf, command } from '../command.ts';
import type { Context } from '../context.ts';
import { resourcePath } from '../discovery.ts';
import { bareMessage, cmdError, isConflict, throwIfErrors } from '../errors.ts';
import { scaleHelp } from '../help/scale.ts';
import { requireFlags } from '../pairs.ts';
import { ResultPrinter, dryRunStrategy } from '../printers/output.ts';
import { type Info, fetchAll, metadataOf } from '../targets.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { withField } from '../pod-spec.ts';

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

const retryMs = 1000;
const maxAttempts = 300;

function* scaleOne(context: Context, info: Info, flags: ScaleFlags, isDry: boolean): Coroutine {
  const path = resourcePath(info.resource, info.namespace, info.name, 'scale');
  const query = isDry ? { dryRun: 'All' } : {};
  for (let attempt = 1; ; attempt += 1) {
    try {
      yield* scaleOnce(context, path, flags, query);
      break;
    } catch (error) {
      if (!isConflict(error) || attempt === maxAttempts) throw error;
      yield* sleep(retryMs);
    }
  }
  const timeoutMs = parseGoDuration(flags.timeout) ?? 0;
  if (timeoutMs <= 0 || isDry) return;
  if (!(yield* waitForReplicas(context, path, flags.replicas, timeoutMs))) {
    throw cmdError(`timed out waiting for ${JSON.stringify(info.name)} to be synced`);
  }
}

function* scaleOnce(
  context: Context,
  path: string,
  flags: ScaleFlags,
  query: Readonly<Record<string, string>>,
): Coroutine {
  const { replicas } = flags;
  const current = flags['current-replicas'];
  const version = flags['resource-version'];
  if (current === -1 && version === '') {
    yield* context.request({
      method: 'PATCH',
      path,
      body: { spec: { replicas } },
      query,
      contentType: 'application/merge-patch+json',
    });
    return;
  }
  const found = yield* context.request({ path });
  const { replicas: actual = 0 } = (found['spec'] ?? {}) as { replicas?: number };
  if (current !== -1 && actual !== current) {
    throw cmdError(`Expected replicas to be ${current}, was ${actual}`);
  }
  const actualVersion = metadataOf(found).resourceVersion;
  if (version !== '' && actualVersion !== version) {
    throw cmdError(`Expected resource version to be ${version}, was ${actualVersion}`);
  }
  yield* context.request({ method: 'PUT', path, query, body: { ...found, spec: { replicas } } });
}

// oxlint-disable-next-line max-params -- a path, a count and a timeout
function* waitForReplicas(
  context: Context,
  path: string,
  replicas: number,
  timeoutMs: number,
): Coroutine<boolean> {
  const until = context.process.site.now + timeoutMs;
  for (;;) {
    const found: JsonObject = yield* context.request({ path });
    const { replicas: wanted = 0 } = (found['spec'] ?? {}) as { replicas?: number };
    const { replicas: actual = 0 } = (found['status'] ?? {}) as { replicas?: number };
    // If another client has changed the replicas, stop waiting.
    if (wanted !== replicas || actual === replicas) return true;
    if (context.process.site.now >= until) return false;
    yield* sleep(retryMs);
  }
}
