/** The logic shared by the `kubectl set` subcommands: fetch objects, change them, send patches. */
import type { JsonObject } from '../../../lib/json.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import type { Help } from '../command.ts';
import type { Context } from '../context.ts';
import { kindName, resourcePath } from '../discovery.ts';
import { ServerError, bareMessage, cmdError, prefixedError, throwIfErrors } from '../errors.ts';
import { CommandError } from '../../../lib/command-error.ts';
import { fieldAt, podSpecPath, withField } from '../pod-spec.ts';
import { ResultPrinter, dryRunStrategy } from '../printers/output.ts';
import { type Info, fetchInfos, findSources, mixedForms, withMetadata } from '../targets.ts';
import { patchBetween, patchType } from '../three-way.ts';
import { omitZeroTimestamps } from '../generate.ts';

/** The flags that all `set` subcommands have. */
export interface SetFlags {
  readonly filename: readonly string[];
  readonly recursive: boolean;
  readonly kustomize?: string;
  readonly all: boolean;
  readonly selector?: string;
  readonly local: boolean;
  readonly 'dry-run': string;
  readonly 'field-manager': string;
  /** Only `set selector` has it. The update fails unless the object has this version. */
  readonly 'resource-version'?: string;
}

/** The definition of one `set` operation. */
export interface SetOperation {
  readonly help: Help;
  readonly resources: readonly string[];
  readonly flags: SetFlags;
  /** The operation printed for a changed object: `image updated`. */
  readonly done: string;
  /** The subject of an error message: `image update to pod template`. Without it, errors have no prefix. */
  readonly what?: string;
  /** Returns the changed object, or throws if the change does not apply. */
  readonly change: (object: JsonObject, info: Info) => JsonObject;
}

/** Fetches the objects, changes each, sends the patches. */
export function* runSet(context: Context, change: SetOperation): Coroutine {
  const { flags, resources, help } = change;
  const dryRun = dryRunStrategy(context, flags['dry-run']);
  if (flags.local && dryRun === 'server') {
    throw cmdError('cannot specify --local and --dry-run=server - did you mean --dry-run=client?');
  }
  const found = yield* findSources(context, {
    args: resources,
    filenames: flags.filename,
    isRecursive: flags.recursive,
    selector: flags.selector ?? '',
    selectAll: flags.all && resources.length < 2,
    isLocal: flags.local,
    allowsType: flags.all,
    kustomize: flags.kustomize ?? '',
  });
  const { infos, errors } = yield* fetchInfos(context, found, { latest: !flags.local });
  const reporter = new ResultPrinter(context, flags, help, { isTyped: flags.local });
  const problems: CommandError[] = [...errors];
  for (const info of infos) {
    try {
      const object = flags.local
        ? omitZeroTimestamps(context, withZeroValues(info.object))
        : info.object;
      const after = change.change(object, info);
      const resourceVersion = flags['resource-version'];
      const patch = patchBetween(info.resource, object, after);
      if (Object.keys(patch).length === 0 && !resourceVersion) continue;
      if (flags.local || dryRun === 'client') {
        reporter.report(info.resource, after, change.done);
        continue;
      }
      const response = yield* context.request({
        method: 'PATCH',
        path: resourcePath(info.resource, info.namespace, info.name),
        body: resourceVersion ? withMetadata(patch, { resourceVersion }) : patch,
        contentType: patchType(info.resource),
        query: {
          dryRun: dryRun === 'server' ? 'All' : undefined,
          fieldManager: flags['field-manager'],
        },
      });
      reporter.report(info.resource, response, change.done);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      if (error instanceof ServerError && change.what !== undefined) {
        problems.push(cmdError(`failed to patch ${change.what}: ${bareMessage(error)}`));
      } else problems.push(error);
    }
  }
  throwIfErrors(problems);
}

/** Adds the zero values that Go's typed structs always write to an object from a file. */
function withZeroValues(object: JsonObject): JsonObject {
  const path = podSpecPath(object);
  let result = withField(object, ['metadata', 'creationTimestamp'], null);
  if (path !== undefined) {
    const list = (key: string) =>
      fieldAt(object, [...path, key]) as readonly JsonObject[] | undefined;
    for (const key of ['containers', 'initContainers']) {
      const containers = list(key)?.map((container) => ({
        ...container,
        resources: container['resources'] ?? {},
      }));
      if (containers !== undefined) result = withField(result, [...path, key], containers);
    }
    if (path.length > 1) {
      result = withField(result, [...path.slice(0, -1), 'metadata', 'creationTimestamp'], null);
    }
  }
  if (object['kind'] === 'Deployment' && fieldAt(object, ['spec', 'strategy']) === undefined) {
    result = withField(result, ['spec', 'strategy'], {});
  }
  if (object['kind'] === 'Service') {
    const ports = (fieldAt(object, ['spec', 'ports']) ?? []) as readonly JsonObject[];
    const whole = ports.map((port) => ({ targetPort: 0, ...port }));
    result = withField(result, ['spec', 'ports'], whole.length === 0 ? undefined : whole);
    return { ...result, status: object['status'] ?? { loadBalancer: {} } };
  }
  return { ...result, status: object['status'] ?? {} };
}

/** Creates the error for an object without a Pod template. */
export const noPodTemplateError = (object: JsonObject, { resource, name }: Info): CommandError =>
  prefixedError(
    `${resource.verbs.length === 0 ? kindName(resource) : resource.plural}/${name} the object is not a pod or does not have a pod template: ` +
      `*v1.${String(object['kind'])}`,
  );

/** Rejects `deploy/web A`, where `A` is neither a pair nor in resource/name form. */
export function rejectMixedForms(resources: readonly string[]): void {
  const [first = '', ...rest] = resources;
  if (first.includes('/') && rest.length > 0) throw cmdError(mixedForms);
}

/** Throws if neither resources nor files are given. */
export function requireResources(
  resources: readonly string[],
  { filename, kustomize }: SetFlags,
): void {
  if (resources.length === 0 && filename.length === 0 && !kustomize) {
    throw cmdError(
      'one or more resources must be specified as <resource> <name> or <resource>/<name>',
    );
  }
}

/** Whether a container name matches a pattern with `*` wildcards. */
export const matchesContainer = (name: string, pattern: string): boolean =>
  linearRegExp(`^${pattern.replace(/[.+^${}()|[\]\\]/g, '\\$&').replaceAll('*', '.*')}$`).test(
    name,
  );
