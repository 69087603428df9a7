/** Helpers for commands that build an object from flags and create it. */
import { type Json, type JsonObject, isObject } from '../../lib/json.ts';
import { canonicalQuantity, quantityProblem } from '../../api/quantity.ts';
import type { Coroutine } from '../../kernel/index.ts';
import type { AnyFlags, Help } from './command.ts';
import type { RequestOptions, Context } from './context.ts';
import { type Resource, resourcePath } from './discovery.ts';
import { ServerError, bareMessage, cmdError } from './errors.ts';
import { ResultPrinter, dryRunStrategy } from './printers/output.ts';
import { withLastApplied, withoutNulls } from './three-way.ts';
import { checkValidate, fieldValidation } from './validate-flag.ts';

/** Describes a built-in resource without discovery. */
export function builtInResource(
  apiVersion: string,
  kind: string,
  plural: string,
  isNamespaced = true,
): Resource {
  const [version = '', group = ''] = apiVersion.split('/').reverse();
  return {
    group,
    version,
    kind,
    plural,
    singular: kind.toLowerCase(),
    shortNames: [],
    categories: [],
    verbs: [],
    isNamespaced,
    subresources: [],
  };
}

export const pods = builtInResource('v1', 'Pod', 'pods');
export const services = builtInResource('v1', 'Service', 'services');

export type Labels = Readonly<Record<string, string>>;

/** Builds metadata as Go marshals it: in Go's field order, with a null creationTimestamp. */
export const metadata = (
  name: string,
  parts: { namespace?: string; labels?: Labels; annotations?: Labels } = {},
): JsonObject => ({
  name,
  ...(parts.namespace === undefined ? {} : { namespace: parts.namespace }),
  creationTimestamp: null,
  ...(parts.labels === undefined ? {} : { labels: parts.labels }),
  ...(parts.annotations === undefined || Object.keys(parts.annotations).length === 0
    ? {}
    : { annotations: parts.annotations }),
});

/** Removes every `creationTimestamp: null` from a generated object, if kubectl's release does. */
export const omitZeroTimestamps = (context: Context, object: JsonObject): JsonObject =>
  context.has('generatedOmitsTimestamp') ? withoutZeroTimestamps(object) : object;

const withoutZeroTimestamps = (object: JsonObject): JsonObject =>
  Object.fromEntries(
    Object.entries(object)
      .filter(([key, value]) => key !== 'creationTimestamp' || value !== null)
      .map(([key, value]) => [key, isObject(value) ? withoutZeroTimestamps(value) : value]),
  );

/** Returns the namespace only if a flag set it. Otherwise the object has none. */
export const explicitNamespace = ({ settings }: Context): { namespace?: string } =>
  settings.isNamespaceGiven ? { namespace: settings.namespace } : {};

/** Builds an object, starting with its kind and apiVersion. */
export const buildObject = (
  { group, version, kind }: Resource,
  fields: JsonObject,
): JsonObject => ({
  kind,
  apiVersion: group === '' ? version : `${group}/${version}`,
  ...fields,
});

export interface CreateOptions {
  readonly resource: Resource;
  readonly object: JsonObject;
  readonly help: Help;
  readonly flags: object;
  readonly fieldManager?: string;
  readonly fieldValidation?: string;
  /** The prefix of a server error: `failed to create job`. */
  readonly failure?: string;
  /** The operation to print. Defaults to `created`. */
  readonly done?: string;
}

/** Creates the object, unless it is a client dry run, and prints the result. */
export function* createAndPrint(context: Context, options: CreateOptions): Coroutine<JsonObject> {
  const { resource, help } = options;
  const flags = options.flags as AnyFlags;
  const dryRun = dryRunStrategy(context, String(flags['dry-run'] ?? 'none'));
  const validate = flags['validate'] as string | undefined;
  if (validate !== undefined) checkValidate(validate);
  const reporter = new ResultPrinter(context, flags, help, { isTyped: dryRun === 'client' });
  let object = omitZeroTimestamps(context, options.object);
  if (flags['save-config'] === true) object = withLastApplied(object);
  if (dryRun !== 'client') {
    object = yield* requestWithPrefix(context, options.failure ?? failures[resource.kind], {
      method: 'POST',
      path: resourcePath(resource, context.namespace),
      body: withoutNulls(object),
      query: {
        dryRun: dryRun === 'server' ? 'All' : undefined,
        fieldManager: String(flags['field-manager'] || options.fieldManager || 'kubectl-create'),
        fieldValidation:
          options.fieldValidation ??
          (validate === undefined ? undefined : fieldValidation(validate)),
      },
    });
  }
  reporter.report(resource, object, options.done ?? 'created');
  return object;
}

/** The prefixes that kubectl's `create` commands put before a server error, by kind. */
const failures: Readonly<Record<string, string>> = {
  Deployment: 'failed to create deployment:',
  Job: 'failed to create job:',
  CronJob: 'failed to create cronjob:',
  ConfigMap: 'failed to create configmap:',
  Secret: 'failed to create secret',
  ServiceAccount: 'failed to create serviceaccount:',
  Ingress: 'failed to create ingress:',
  RoleBinding: 'failed to create rolebinding:',
  ClusterRoleBinding: 'failed to create clusterrolebinding:',
  ResourceQuota: 'failed to create quota:',
  PodDisruptionBudget: 'failed to create poddisruptionbudgets:',
  PriorityClass: 'failed to create priorityclass:',
};

/** Sends a request, and adds a prefix to any server error. */
export function* requestWithPrefix(
  context: Context,
  failure: string | undefined,
  call: RequestOptions,
): Coroutine<JsonObject> {
  try {
    return yield* context.request(call);
  } catch (error) {
    if (!(error instanceof ServerError) || failure === undefined || failure === '') throw error;
    throw cmdError(`${failure} ${bareMessage(error)}`);
  }
}

/** Parses `a=b,c=d` into a map. */
export function readPairs(text: string, invalid: (pair: string) => string): Labels {
  const pairs: Record<string, string> = {};
  for (const pair of text.split(',').filter((one) => one !== '')) {
    const at = pair.indexOf('=');
    if (at < 1) throw cmdError(invalid(pair));
    pairs[pair.slice(0, at)] = pair.slice(at + 1);
  }
  return pairs;
}

/** Parses `cpu=100m,memory=1Gi` into quantities. `invalid` is the first word of a syntax error. */
export function readResources(text: string, invalid = 'Invalid'): Labels | undefined {
  if (text === '') return undefined;
  const list: Record<string, string> = {};
  for (const pair of text.split(',')) {
    const [name = '', quantity, ...more] = pair.split('=');
    if (quantity === undefined || more.length > 0) {
      throw cmdError(`${invalid} argument syntax ${pair}, expected <resource>=<value>`);
    }
    const problem = quantityProblem(quantity);
    if (problem !== undefined) throw cmdError(problem);
    list[name] = canonicalQuantity(quantity);
  }
  return list;
}

/** Parses an IntOrString: `80` is a number, `http` a name. */
export const intOrString = (text: string): Json => (/^\d+$/.test(text) ? Number(text) : text);
