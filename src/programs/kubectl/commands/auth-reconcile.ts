/**
 * `kubectl auth reconcile`: adds the missing rules and subjects to roles and bindings. Follows
 * kubectl pkg/cmd/auth/reconcile.go and component-helpers auth/rbac/reconciliation.
 */
import { isDeepEqual } from '../../../api/equal.ts';
import type { JsonObject } from '../../../lib/json.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { type FlagsOf, command } from '../command.ts';
import type { Context } from '../context.ts';
import { resourcePath } from '../discovery.ts';
import { cmdError, isNotFound, throwIfErrors } from '../errors.ts';
import type { CommandError } from '../../../lib/command-error.ts';
import { authHelp } from '../help/auth.ts';
import { ResultPrinter, dryRunStrategy } from '../printers/output.ts';
import { type Info, fetchAll, metadataOf, withMetadata } from '../targets.ts';
import { type Rule, allows, permissionsOf } from '../permissions.ts';

const help = authHelp.children.reconcile;
type Flags = FlagsOf<(typeof help)['flags']>;

interface Subject {
  readonly kind: string;
  readonly apiGroup?: string;
  readonly name: string;
  readonly namespace?: string;
}

/** The operation done on an object, and its missing and extra rules or subjects. */
interface Result {
  readonly object: JsonObject;
  readonly operation: 'none' | 'create' | 'update' | 'recreate';
  readonly isProtected: boolean;
  readonly missing: readonly string[];
  readonly extra: readonly string[];
}

const kinds = new Set(['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding']);

export const reconcile = command(help, function* (context, _words, flags) {
  if (flags.filename.length === 0 && flags.kustomize === '')
    throw cmdError('must specify one of -f and -k');
  const dryRun = dryRunStrategy(context, flags['dry-run']);
  if (dryRun === 'server')
    throw cmdError('--dry-run=server for command reconcile is not supported yet');
  // Read the files locally, so that an object without a namespace gets no default.
  const { infos, errors } = yield* fetchAll(context, {
    args: [],
    isLocal: true,
    filenames: flags.filename,
    isRecursive: flags.recursive,
    kustomize: flags.kustomize,
  });
  throwIfErrors(errors);
  const reporter = new ResultPrinter(context, flags, help);
  const problems: CommandError[] = [];
  for (const info of infos) {
    if (info.resource.group !== 'rbac.authorization.k8s.io' || !kinds.has(info.resource.kind))
      continue;
    const isBinding = info.resource.kind.endsWith('Binding');
    const run = { context, flags, isDry: dryRun === 'client' };
    const lacksNamespace = !info.resource.kind.startsWith('Cluster') && info.namespace === '';
    if (lacksNamespace && !run.isDry) {
      problems.push(cmdError('resource name may not be empty'));
      continue;
    }
    const result = isBinding ? yield* reconcileBinding(run, info) : yield* reconcileRole(run, info);
    reporter.report(info.resource, result.object, 'reconciled');
    context.printError(
      resultText(
        result,
        isBinding ? 'subjects' : 'rules',
        isBinding ? flags['remove-extra-subjects'] : flags['remove-extra-permissions'],
      ),
    );
  }
  throwIfErrors(problems);
});

function resultText(
  { operation, isProtected, missing, extra }: Result,
  what: string,
  removes: boolean,
): string {
  if (operation === 'none') return '';
  const caveat = isProtected
    ? ', but object opted out (rbac.authorization.kubernetes.io/autoupdate: false)'
    : '';
  const list = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? '' : `\t${title}:\n${lines.map((line) => `\t\t${line}\n`).join('')}`;
  return (
    `\treconciliation required ${operation}${caveat}\n` +
    list(`missing ${what} added`, missing) +
    (removes ? list(`extra ${what} removed`, extra) : '')
  );
}

interface ReconcileRun {
  readonly context: Context;
  readonly flags: Flags;
  readonly isDry: boolean;
}

const optOut = 'rbac.authorization.kubernetes.io/autoupdate';

function* getIfExists({ context }: ReconcileRun, info: Info): Coroutine<JsonObject | undefined> {
  if (!info.resource.kind.startsWith('Cluster') && info.namespace === '') return undefined;
  try {
    return yield* context.get(info.resource, info.namespace, info.name);
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}

/** Merges the file's labels and annotations over those of the live object. */
function withFileMetadata(live: JsonObject, wanted: JsonObject): JsonObject {
  const [a, b] = [metadataOf(live), metadataOf(wanted)];
  const merged = (key: 'labels' | 'annotations') =>
    a[key] === undefined && b[key] === undefined ? {} : { [key]: { ...a[key], ...b[key] } };
  return withMetadata(live, { ...merged('labels'), ...merged('annotations') });
}

function* send(
  run: ReconcileRun,
  info: Info,
  object: JsonObject,
  isNew: boolean,
): Coroutine<JsonObject> {
  if (run.isDry) return object;
  const { resource, namespace, name } = info;
  return yield* run.context.request({
    method: isNew ? 'POST' : 'PUT',
    path: resourcePath(resource, namespace, isNew ? undefined : name),
    body: object,
  });
}

function* reconcileRole(run: ReconcileRun, info: Info): Coroutine<Result> {
  const wanted = (info.object['rules'] ?? []) as unknown as readonly Rule[];
  const live = yield* getIfExists(run, info);
  if (live === undefined) {
    const object = yield* send(run, info, info.object, true);
    return {
      object,
      operation: 'create',
      isProtected: false,
      missing: wanted.map(ruleText),
      extra: [],
    };
  }
  const isProtected = metadataOf(live).annotations?.[optOut] === 'false';
  const owned = (live['rules'] ?? []) as unknown as readonly Rule[];
  const missing = uncovered(owned, wanted);
  const extra = uncovered(wanted, owned);
  const removes = run.flags['remove-extra-permissions'];
  const rules = removes && extra.length > 0 ? wanted : [...owned, ...missing];
  const after = { ...withFileMetadata(live, info.object), rules: rules as never };
  const isSame =
    isDeepEqual(after, live) ||
    (missing.length === 0 &&
      !(removes && extra.length > 0) &&
      isDeepEqual(metadataOf(after), metadataOf(live)));
  const details = { isProtected, missing: missing.map(ruleText), extra: extra.map(ruleText) };
  if (isSame) return { object: live, operation: 'none', ...details };
  const object = isProtected ? after : yield* send(run, info, after, false);
  return { object, operation: 'update', ...details };
}

function* reconcileBinding(run: ReconcileRun, info: Info): Coroutine<Result> {
  const wanted = (info.object['subjects'] ?? []) as unknown as readonly Subject[];
  const live = yield* getIfExists(run, info);
  if (live === undefined) {
    const object = yield* send(run, info, info.object, true);
    return {
      object,
      operation: 'create',
      isProtected: false,
      missing: wanted.map(subjectText),
      extra: [],
    };
  }
  const isProtected = metadataOf(live).annotations?.[optOut] === 'false';
  const owned = (live['subjects'] ?? []) as unknown as readonly Subject[];
  const lacks = (list: readonly Subject[], one: Subject) =>
    !list.some((other) => subjectText(other) === subjectText(one));
  const missing = wanted.filter((one) => lacks(owned, one));
  const extra = owned.filter((one) => lacks(wanted, one));
  const details = { isProtected, missing: missing.map(subjectText), extra: extra.map(subjectText) };
  const removes = run.flags['remove-extra-subjects'];
  const subjects = removes && extra.length > 0 ? wanted : [...owned, ...missing];
  if (!isDeepEqual(live['roleRef'], info.object['roleRef'])) {
    const fresh = { ...info.object, subjects: subjects as never };
    if (!run.isDry && !isProtected) {
      const { resource, namespace, name } = info;
      yield* run.context.request({
        method: 'DELETE',
        path: resourcePath(resource, namespace, name),
        body: {},
      });
    }
    const object = isProtected ? fresh : yield* send(run, info, fresh, true);
    return { object, operation: 'recreate', ...details };
  }
  const after = { ...withFileMetadata(live, info.object), subjects: subjects as never };
  const hasChanged =
    missing.length > 0 ||
    (removes && extra.length > 0) ||
    !isDeepEqual(metadataOf(after), metadataOf(live));
  if (!hasChanged) return { object: live, operation: 'none', ...details };
  const object = isProtected ? after : yield* send(run, info, after, false);
  return { object, operation: 'update', ...details };
}

/** Returns the wanted rules that `owned` does not cover, each with one verb, group and resource. */
function uncovered(owned: readonly Rule[], wanted: readonly Rule[]): readonly Rule[] {
  return wanted.flatMap(permissionsOf).filter((one) => !owned.some((rule) => allows(rule, one)));
}

const brackets = (list: readonly string[] = []): string => `[${list.join(' ')}]`;

/** Go's `%+v` of a PolicyRule. */
const ruleText = ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: Rule): string =>
  `{Verbs:${brackets(verbs)} APIGroups:${brackets(apiGroups)} Resources:${brackets(resources)} ` +
  `ResourceNames:${brackets(resourceNames)} NonResourceURLs:${brackets(nonResourceURLs)}}`;

/** Go's `%+v` of a Subject. */
const subjectText = ({ kind, apiGroup = '', name, namespace = '' }: Subject): string =>
  `{Kind:${kind} APIGroup:${kind === 'ServiceAccount' ? '' : apiGroup} Name:${name} Namespace:${namespace}}`;
