/** `describe deployment`. The rules are those of kubectl pkg/describe/describe.go. */
import type { JsonObject } from '../../../lib/json.ts';
import { isDeepEqual } from '../../../api/equal.ts';
import type { Deployment, ReplicaSet } from '../../../api/types.gen.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import type { Context } from '../context.ts';
import { ServerError } from '../errors.ts';
import { itemsOf } from '../targets.ts';
import { type Describer, eventsOf } from './describer.ts';
import { writeEvents } from './events.ts';
import { labelsAndAnnotations, nameAndNamespace } from './metadata.ts';
import { writePodTemplate } from './pod-template.ts';
import { ifSet, writeRows } from './rows.ts';
import { selectorText, writeConditions } from './workloads.ts';
import { orNone, rfc1123 } from './writer.ts';

export const describeDeployment: Describer = function* (w, subject) {
  const deployment = subject.object as unknown as Deployment;
  const { metadata, spec, status } = deployment;
  const events = yield* eventsOf(subject);
  const { older, newest } = yield* tryListReplicaSets(subject.context, deployment);
  const { type, rollingUpdate } = spec?.strategy ?? {};
  writeRows(w, [
    {
      ...nameAndNamespace(metadata),
      CreationTimestamp: rfc1123(metadata.creationTimestamp),
      ...labelsAndAnnotations(metadata),
      Selector: selectorText(spec?.selector),
      Replicas: [
        `${spec?.replicas ?? 1} desired`,
        `${status?.updatedReplicas ?? 0} updated`,
        `${status?.replicas ?? 0} total`,
        `${status?.availableReplicas ?? 0} available`,
        `${status?.unavailableReplicas ?? 0} unavailable`,
      ].join(' | '),
      StrategyType: type ?? '',
      MinReadySeconds: spec?.minReadySeconds ?? 0,
      RollingUpdateStrategy:
        rollingUpdate &&
        `${rollingUpdate.maxUnavailable} max unavailable, ${rollingUpdate.maxSurge} max surge`,
    },
    () => writePodTemplate(w, spec?.template),
    () => writeConditions(w, status?.conditions),
    (newest ?? older[0]) && {
      OldReplicaSets: orNone(older.map(replicaSetText).join(', ')),
      NewReplicaSet: orNone(ifSet(newest, replicaSetText)),
    },
  ]);
  writeEvents(w, events);
};

const replicaSetText = ({ metadata, spec, status }: ReplicaSet): string =>
  `${metadata.name} (${status?.replicas ?? 0}/${spec?.replicas ?? 1} replicas created)`;

/** Lists the ReplicaSets, or returns none if the user may not list them. */
function* tryListReplicaSets(
  context: Context,
  deployment: Deployment,
): Coroutine<Pick<ReplicaSets, 'older' | 'newest'>> {
  try {
    return yield* replicaSetsOf(context, deployment);
  } catch (error) {
    if (error instanceof ServerError) return { older: [], newest: undefined };
    throw error;
  }
}

export interface ReplicaSets {
  readonly all: readonly ReplicaSet[];
  /** All but the newest. */
  readonly older: readonly ReplicaSet[];
  /** The ReplicaSet whose template matches the Deployment's. */
  readonly newest: ReplicaSet | undefined;
}

/** A Deployment's ReplicaSets (deploymentutil.GetAllReplicaSetsInChunks). */
export function* replicaSetsOf(context: Context, deployment: Deployment): Coroutine<ReplicaSets> {
  const { metadata, spec } = deployment;
  const list: JsonObject = yield* context.request({
    path: `/apis/apps/v1/namespaces/${metadata.namespace ?? ''}/replicasets`,
    query: { labelSelector: selectorText(spec?.selector), limit: '500' },
  });
  const all = (itemsOf(list) as unknown as readonly ReplicaSet[]).filter((set) =>
    set.metadata.ownerReferences?.some(
      ({ controller, uid }) => controller === true && uid === metadata.uid,
    ),
  );
  const byAge = all.toSorted((a, b) =>
    a.metadata.creationTimestamp < b.metadata.creationTimestamp
      ? -1
      : a.metadata.creationTimestamp > b.metadata.creationTimestamp
        ? 1
        : a.metadata.name < b.metadata.name
          ? -1
          : 1,
  );
  const newest = byAge.find((set) => isSameTemplate(set, deployment));
  return { all, older: all.filter((set) => set !== newest), newest };
}

function isSameTemplate(set: ReplicaSet, deployment: Deployment): boolean {
  const bare = (template: unknown) => {
    const { metadata, spec } = (template ?? {}) as { metadata?: JsonObject; spec?: JsonObject };
    const { 'pod-template-hash': _, ...labels } = (metadata?.['labels'] ?? {}) as JsonObject;
    return {
      metadata: { ...metadata, labels, creationTimestamp: null },
      spec: spec ?? {},
    } as JsonObject;
  };
  return isDeepEqual(bare(set.spec?.template), bare(deployment.spec?.template));
}
