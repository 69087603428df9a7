/** `kubectl rollout undo`. The rules are those of kubectl pkg/polymorphichelpers/rollback.go. */
import type { Coroutine } from '../../../kernel/index.ts';
import { command } from '../command.ts';
import type { Context } from '../context.ts';
import { throwIfErrors, ServerError, bareMessage, cmdError } from '../errors.ts';
import { rolloutHelp } from '../help/rollout.ts';
import { type DryRun, ResultPrinter, dryRunStrategy } from '../printers/output.ts';
import { type Info, metadataOf, withMetadata } from '../targets.ts';
import { lastAppliedKey } from '../three-way.ts';
import { fetchRolloutTargets } from './rollout-targets.ts';
import { revisionsOf, templateText } from './rollout-history.ts';
import { isDeepEqual } from '../../../api/equal.ts';
import type { PodTemplateSpec } from '../../../api/types.gen.ts';
import type { Json, JsonObject } from '../../../lib/json.ts';
import { tryRequest } from '../attempts.ts';
import { resourcePath } from '../discovery.ts';

const help = rolloutHelp.children.undo;

export const rolloutUndo = command(help, function* (context, { args }, flags) {
  const { infos, errors } = yield* fetchRolloutTargets(context, args, flags);
  throwIfErrors(errors);
  const dryRun = dryRunStrategy(context, flags['dry-run']);
  const reporter = new ResultPrinter(context, flags, help);
  for (const info of infos) {
    if (context.has('undoWarnsAfterApply')) warnIfApplied(context, info);
    const done = yield* undo(context, info, { toRevision: flags['to-revision'], dryRun });
    reporter.report(info.resource, info.object, done);
  }
});

function warnIfApplied(context: Context, { resource, name, object }: Info): void {
  if (metadataOf(object).annotations?.[lastAppliedKey] === undefined) return;
  context.printError(
    `Warning: resource ${resource.plural}/${name} was previously managed with 'kubectl apply'. ` +
      `Rolling back will not update the ${lastAppliedKey} annotation, which may cause ` +
      "unexpected behavior on future 'kubectl apply' operations. Consider using 'kubectl apply' " +
      'with your previous configuration file instead.\n',
  );
}

/** Restores the Pod template of a revision. Returns the text to report. */
function* undo(
  context: Context,
  info: Info,
  { toRevision, dryRun }: { toRevision: number; dryRun: DryRun },
): Coroutine<string> {
  const { resource, namespace, name, object } = info;
  const { kind, group } = resource;
  const rules = rulesByKind.get(kind);
  if (rules === undefined)
    throw cmdError(`no rollbacker has been implemented for "${kind}${group && `.${group}`}"`);
  const history = yield* revisionsOf(context, info);
  const [revision, ifMissing] =
    toRevision === 0
      ? [history.at(-2), rules.noHistory(name)]
      : [
          history.find(({ number }) => number === toRevision),
          `unable to find specified revision ${toRevision} in history`,
        ];
  if (revision === undefined) throw cmdError(ifMissing);
  if (dryRun === 'client') return rules.previewPrefix + templateText(context, revision);

  const spec = object['spec'] as unknown as { paused?: boolean; template: PodTemplateSpec };
  if (spec.paused) {
    throw cmdError(
      'you cannot rollback a paused deployment; ' +
        "resume it first with 'kubectl rollout resume' and try again",
    );
  }
  const template = withoutHash(revision.template);
  if (isDeepEqual(template, withoutHash(spec.template)))
    return `skipped rollback (current template already matches revision ${toRevision})`;
  const answer = yield* tryRequest(context, {
    method: 'PATCH',
    path: resourcePath(resource, namespace, name),
    query: { dryRun: dryRun === 'server' ? 'All' : undefined },
    contentType: rules.contentType,
    body: rules.patch(template, object, revision.object),
  });
  if (answer instanceof ServerError)
    throw cmdError(`failed restoring revision ${toRevision}: ${bareMessage(answer)}`);
  return 'rolled back';
}

/** The parts of a rollback that depend on the kind. */
interface RollbackRules {
  readonly noHistory: (name: string) => string;
  readonly previewPrefix: string;
  readonly contentType: string;
  readonly patch: (template: JsonObject, workload: JsonObject, revision: JsonObject) => Json;
}

const fromReplicaSet: RollbackRules = {
  noHistory: (name) => `no rollout history found for deployment ${JSON.stringify(name)}`,
  previewPrefix: '',
  contentType: 'application/json-patch+json',
  patch: (template, workload, revision) => [
    { op: 'replace', path: '/spec/template', value: template },
    { op: 'replace', path: '/metadata/annotations', value: restoreAnnotations(workload, revision) },
  ],
};

const fromControllerRevision: RollbackRules = {
  noHistory: () => 'no last revision to roll back to',
  previewPrefix: 'will roll back to ',
  contentType: 'application/strategic-merge-patch+json',
  patch: (template) => ({ spec: { template: { ...template, $patch: 'replace' } } }),
};

const rulesByKind = new Map([
  ['Deployment', fromReplicaSet],
  ['DaemonSet', fromControllerRevision],
  ['StatefulSet', fromControllerRevision],
]);

/** The annotations of a Deployment that a rollback does not change. */
const keptAnnotations: readonly string[] = [
  lastAppliedKey,
  'deployment.kubernetes.io/revision',
  'deployment.kubernetes.io/revision-history',
  'deployment.kubernetes.io/desired-replicas',
  'deployment.kubernetes.io/max-replicas',
  'deprecated.deployment.rollback.to',
];

function restoreAnnotations(deployment: JsonObject, replicaSet: JsonObject): JsonObject {
  const own = metadataOf(deployment).annotations ?? {};
  const earlier = metadataOf(replicaSet).annotations ?? {};
  return Object.fromEntries([
    ...keptAnnotations.filter((key) => own[key] !== undefined).map((key) => [key, own[key]]),
    ...Object.entries(earlier).filter(([key]) => !keptAnnotations.includes(key)),
  ]);
}

function withoutHash(template: PodTemplateSpec): JsonObject {
  const { 'pod-template-hash': _, ...labels } = template.metadata?.labels ?? {};
  return withMetadata(template as unknown as JsonObject, { labels });
}
