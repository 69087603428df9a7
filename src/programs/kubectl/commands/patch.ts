/** `kubectl patch` and `kubectl replace`. Follows kubectl pkg/cmd/patch and pkg/cmd/replace. */
import { isDeepEqual } from '../../../api/equal.ts';
import type { Json, JsonObject } from '../../../lib/json.ts';
import { jsonPatch, mergePatch, strategicMerge } from '../../../api/patch/index.ts';
import { normalizePath } from '../../../host/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagsOf, command } from '../command.ts';
import type { Context } from '../context.ts';
import { checkCascade, deleteOptions } from '../delete-options.ts';
import { kindName, resourcePath } from '../discovery.ts';
import { ServerError, cmdError, isNotFound, throwIfErrors } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { patchHelp } from '../help/patch.ts';
import { replaceHelp } from '../help/replace.ts';
import { checkLocalPatch, type PatchText, readPatch } from '../patch-text.ts';
import { ResultPrinter, dryRunStrategy } from '../printers/output.ts';
import { type Info, fetchAll, metadataOf, withMetadata } from '../targets.ts';
import { definitionOf, pollUntilGone, withLastApplied } from '../three-way.ts';
import { addSourceToError } from './apply.ts';
import { checkRawFlags, rawRequest } from './raw.ts';
import { checkValidate, fieldValidation } from '../validate-flag.ts';
import { parseGoDuration } from '../../../lib/go/duration.ts';
import { deletedText } from '../printers/deleted.ts';

type PatchFlags = FlagsOf<(typeof patchHelp)['flags']>;

const mediaTypes: Readonly<Record<string, string>> = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
};

export const patch = command(patchHelp, function* (context, { args }, flags) {
  const mediaType = mediaTypes[flags.type.toLowerCase()];
  if (flags.patch === '' && flags['patch-file'] === '') {
    throw cmdError('must specify --patch or --patch-file containing the contents of the patch');
  }
  if (flags.patch !== '' && flags['patch-file'] !== '') {
    throw cmdError('cannot specify --patch and --patch-file together');
  }
  if (mediaType === undefined) {
    throw cmdError(
      `--type must be one of [json merge strategic], not ${JSON.stringify(flags.type)}`,
    );
  }
  if (flags.local && args.length > 0) throw cmdError('cannot specify --local and server resources');
  const typed = patchOf(context, flags);
  const body = typed.value;
  const { infos, errors } = yield* fetchAll(
    context,
    {
      args,
      filenames: flags.filename,
      isRecursive: flags.recursive,
      isLocal: flags.local,
    },
    { latest: !flags.local },
  );
  const dryRun = dryRunStrategy(context, flags['dry-run']);
  // The real kubectl does not mention a client dry run here.
  const printFlags = dryRun === 'client' ? { ...flags, 'dry-run': 'none' } : flags;
  const reporter = new ResultPrinter(context, printFlags, patchHelp, { isFresh: true });
  const problems: CommandError[] = [...errors];
  for (const info of infos) {
    try {
      const isLocalPatch = flags.local || dryRun === 'client';
      if (isLocalPatch) checkLocalPatch(typed, flags.type.toLowerCase());
      const object = isLocalPatch
        ? patchLocally(info, body, flags.type.toLowerCase())
        : yield* context.request({
            method: 'PATCH',
            body,
            contentType: mediaType,
            path: resourcePath(info.resource, info.namespace, info.name, flags.subresource),
            query: {
              dryRun: dryRun === 'server' ? 'All' : undefined,
              fieldManager: flags['field-manager'],
            },
          });
      const { kind = info.resource.kind, apiVersion = '' } = object as {
        kind?: string;
        apiVersion?: string;
      };
      const group = apiVersion.includes('/')
        ? (apiVersion.split('/')[0] ?? '')
        : info.resource.group;
      // A subresource may be of another kind: a Scale.
      const shown = flags.subresource === 'scale' ? { kind, group } : info.resource;
      reporter.report(
        shown,
        object,
        isSame(info.object, object) ? 'patched (no change)' : 'patched',
      );
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      problems.push(
        isUnsupportedMediaType(error) ? unsupportedPatchError(mediaType, info, error) : error,
      );
    }
  }
  if (infos.length === 0 && problems.length === 0) throw cmdError('no objects passed to patch');
  throwIfErrors(problems);
});

const isUnsupportedMediaType = (error: CommandError): boolean =>
  error instanceof ServerError && error.status.reason === 'UnsupportedMediaType';

/**
 * Creates the error for an unsupported patch type: custom resources have no strategic merge patch.
 */
const unsupportedPatchError = (
  type: string,
  { resource }: Info,
  { message }: CommandError,
): CommandError => {
  const words = message.replace(/^Error from server \(\w+\): /, '');
  const kind = `${resource.group}/${resource.version}, Kind=${resource.kind}`;
  return cmdError(`${type} is not supported by ${kind}: ${words}`);
};

const isSame = (a: JsonObject, b: JsonObject): boolean =>
  isDeepEqual(
    withMetadata(a, { managedFields: undefined }),
    withMetadata(b, { managedFields: undefined }),
  );

function patchOf(context: Context, flags: PatchFlags): PatchText {
  const file = flags['patch-file'];
  const text =
    file === ''
      ? flags.patch
      : context.process.files.read(normalizePath(file, context.process.cwd));
  if (text === undefined) {
    throw cmdError(`unable to read patch file: open ${file}: no such file or directory`);
  }
  const patch = readPatch(text);
  if (patch.problem !== undefined) {
    throw cmdError(`unable to parse ${JSON.stringify(flags.patch)}: ${patch.problem}`);
  }
  return patch;
}

function patchLocally({ object, resource }: Info, body: Json, type: string): JsonObject {
  if (type === 'json') return jsonPatch(object, body as never) as JsonObject;
  const definition = definitionOf(resource);
  if (type === 'merge' || definition === undefined) return mergePatch(object, body) as JsonObject;
  return strategicMerge(definition, object, body as JsonObject);
}

type ReplaceFlags = FlagsOf<(typeof replaceHelp)['flags']>;

export const replace = command(replaceHelp, function* (context, { args }, flags) {
  checkReplace(flags);
  if (flags.raw !== '') {
    checkRawFlags(flags);
    return yield* rawRequest(context, 'PUT', flags.raw, flags.filename[0]);
  }
  const { infos, errors } = yield* fetchAll(context, {
    // Resource arguments apply only with --force, which deletes first.
    args: flags.force ? args : [],
    filenames: flags.filename,
    isRecursive: flags.recursive,
    kustomize: flags.kustomize,
    validates: flags.validate !== 'false',
  });
  const reporter = new ResultPrinter(context, flags, replaceHelp);
  const problems: CommandError[] = [...errors];
  if (flags.force) {
    throwIfErrors(errors);
    yield* deleteForReplace(context, infos, flags);
  }
  for (const info of infos) {
    try {
      const object = yield* replaceOne(context, info, flags);
      reporter.report(info.resource, object, 'replaced');
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      problems.push(
        error instanceof ServerError ? addSourceToError(error, 'replacing', info.source) : error,
      );
    }
  }
  throwIfErrors(problems);
});

function checkReplace(flags: ReplaceFlags): void {
  checkCascade(flags.cascade);
  if (flags['grace-period'] >= 0 && !flags.force)
    throw cmdError('--grace-period must have --force specified');
  if ((parseGoDuration(flags.timeout) ?? 0) !== 0 && !flags.force) {
    throw cmdError('--timeout must have --force specified');
  }
  if (flags.force && flags['dry-run'] !== 'none')
    throw cmdError('--dry-run can not be used when --force is set');
  if (flags.filename.length === 0 && flags.kustomize === '')
    throw cmdError('must specify one of -f and -k');
  checkValidate(flags.validate);
}

function* replaceOne(context: Context, info: Info, flags: ReplaceFlags): Coroutine<JsonObject> {
  const dryRun = dryRunStrategy(context, flags['dry-run']);
  const object = flags['save-config'] ? withLastApplied(info.object) : info.object;
  if (dryRun === 'client') return object;
  const path = resourcePath(info.resource, info.namespace, info.name, flags.subresource);
  const query = {
    dryRun: dryRun === 'server' ? 'All' : undefined,
    fieldManager: flags['field-manager'],
    fieldValidation: fieldValidation(flags.validate),
  };
  if (!flags.force) {
    // If the file has no resourceVersion, use the current one.
    const version =
      metadataOf(object).resourceVersion ??
      metadataOf(yield* context.get(info.resource, info.namespace, info.name)).resourceVersion;
    return yield* context.request({
      method: 'PUT',
      path,
      query,
      body: withMetadata(object, { resourceVersion: version }),
    });
  }
  return yield* context.create(info, object, query);
}

/** Deletes all objects, and waits until they are gone. */
function* deleteForReplace(
  context: Context,
  infos: readonly Info[],
  flags: ReplaceFlags,
): Coroutine {
  // Unlike `delete --force`, this never skips the grace period: 0 counts as one second.
  const body = deleteOptions(flags.cascade, flags['grace-period'] || 1);
  for (const { resource, namespace, name } of infos) {
    try {
      yield* context.request({
        method: 'DELETE',
        path: resourcePath(resource, namespace, name),
        body,
      });
      const text = deletedText(context, { resource, namespace, name });
      context.print(flags.output === 'name' ? `${kindName(resource)}/${name}\n` : `${text}\n`);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }
  const timeoutMs = parseGoDuration(flags.timeout) || 300_000;
  for (const info of infos)
    if (!(yield* pollUntilGone(context, info, timeoutMs)))
      throw cmdError('context deadline exceeded');
}
