/**
 * Decides whether an object is ready. The rules are those of kubernetes-sigs/cli-utils
 * pkg/kstatus/status and helm/helm internal/statusreaders.
 *
 * Simplified (Helm): `--wait` judges a StatefulSet or a ReplicaSet by its own status. If its Pods
 * crash, the command ends at `--timeout`, and not earlier.
 */
import { type JsonObject, isObject } from '../../../lib/json.ts';

export interface Readiness {
  readonly status: 'Current' | 'InProgress' | 'Failed' | 'Terminating' | 'NotFound';
  readonly message: string;
}

/** Reads an object by dotted paths. Any part of the object may be missing. */
class ObjectReader {
  readonly kind: string;
  private readonly object: unknown;

  constructor(kind: string, object: unknown) {
    this.kind = kind;
    this.object = object;
  }

  get(path: string): unknown {
    return path.split('.').reduce((at, key) => (isObject(at) ? at[key] : undefined), this.object);
  }

  number(path: string, fallback = 0): number {
    return Number(this.get(path) ?? fallback);
  }

  list(path: string): readonly ObjectReader[] {
    const items = this.get(path);
    return Array.isArray(items) ? items.map((item) => new ObjectReader(this.kind, item)) : [];
  }

  condition(type: string): ObjectReader | undefined {
    return this.list('status.conditions').find((one) => one.get('type') === type);
  }
}

type Read<T> = (object: ObjectReader) => T;

/** A row of a table. The first row that applies decides; if none does, the object is Current. */
type Rule = readonly [
  applies: Read<boolean>,
  status: Readiness['status'],
  message?: string | Read<string>,
];

const otherwise = (): boolean => true;
const not =
  (test: Read<boolean>): Read<boolean> =>
  (o) =>
    !test(o);
const both =
  (a: Read<boolean>, b: Read<boolean>): Read<boolean> =>
  (o) =>
    a(o) && b(o);
const is =
  (path: string, value: unknown): Read<boolean> =>
  (o) =>
    o.get(path) === value;
const holds =
  (type: string): Read<boolean> =>
  (o) =>
    o.condition(type)?.get('status') === 'True';
const progressIs =
  (reason: string): Read<boolean> =>
  (o) =>
    o.condition('Progressing')?.get('reason') === reason;
const messageOf =
  (type: string): Read<string> =>
  (o) =>
    String(o.condition(type)?.get('message') ?? '');

const desired: Read<number> = (o) =>
  o.kind === 'DaemonSet' ? o.number('status.desiredNumberScheduled') : o.number('spec.replicas', 1);
const surplus: Read<number> = (o) => o.number('status.replicas') - desired(o);
const crashingContainers: Read<unknown[]> = (o) =>
  o
    .list('status.containerStatuses')
    .filter(is('state.waiting.reason', 'CrashLoopBackOff'))
    .map((container) => container.get('name'));
const isRunningUnready = both(is('status.phase', 'Running'), not(holds('Ready')));

/** Makes the rule that waits until a count in the status reaches its goal. */
const tooFew = (field: string, label: string, goal = desired): Rule => [
  (o) => o.number(`status.${field}`) < goal(o),
  'InProgress',
  (o) => `${label}: ${o.number(`status.${field}`)}/${goal(o)}`,
];
const tooMany: Rule = [
  (o) => surplus(o) > 0,
  'InProgress',
  (o) => `Pending termination: ${surplus(o)}`,
];
const jobFailed: Rule = [
  holds('Failed'),
  'Failed',
  (o) =>
    `Job Failed. failed: ${o.number('status.failed')}/` +
    o.number('spec.completions', o.number('spec.parallelism', 1)),
];

const generation: Read<number> = (o) => o.number('metadata.generation');
const observed: Read<number> = (o) => o.number('status.observedGeneration', generation(o));

const commonRules: readonly Rule[] = [
  [
    not(is('metadata.deletionTimestamp', undefined)),
    'Terminating',
    'Resource scheduled for deletion',
  ],
  [
    (o) => observed(o) !== generation(o),
    'InProgress',
    (o) =>
      `${o.kind} generation is ${generation(o)}, but latest observed generation is ${observed(o)}`,
  ],
];

const rulesByKind = new Map(
  Object.entries<readonly Rule[]>({
    CustomResourceDefinition: [[not(holds('Established')), 'InProgress', 'Install in progress']],
    DaemonSet: [
      [
        is('status.observedGeneration', undefined),
        'InProgress',
        'DaemonSet status.observedGeneration not found',
      ],
      tooFew('currentNumberScheduled', 'Current'),
      tooFew('updatedNumberScheduled', 'Updated'),
      tooFew('numberAvailable', 'Available'),
    ],
    Deployment: [
      [is('spec.paused', true), 'Current'],
      [progressIs('ProgressDeadlineExceeded'), 'Failed', 'Progress deadline exceeded'],
      tooFew('replicas', 'Replicas'),
      tooFew('updatedReplicas', 'Updated'),
      tooMany,
      tooFew('availableReplicas', 'Available'),
      tooFew('readyReplicas', 'Ready'),
      [
        both(
          (o) => o.number('spec.progressDeadlineSeconds') < 2 ** 31 - 1,
          not(progressIs('NewReplicaSetAvailable')),
        ),
        'InProgress',
        'ReplicaSet not Available',
      ],
      [not(holds('Available')), 'InProgress', 'Deployment not Available'],
    ],
    Job: [
      [both(holds('Failed'), holds('Complete')), 'Current'],
      jobFailed,
      [is('status.startTime', undefined), 'InProgress', 'Job not started'],
    ],
    PersistentVolumeClaim: [
      [
        not(is('status.phase', 'Bound')),
        'InProgress',
        (o) => `PVC is not Bound. phase: ${o.get('status.phase') ?? 'unknown'}`,
      ],
    ],
    Pod: [
      [is('status.phase', 'Pending'), 'InProgress', 'Pod is in the Pending phase'],
      [
        (o) => isRunningUnready(o) && crashingContainers(o).length > 0,
        'Failed',
        (o) => `Containers in CrashLoop state: ${crashingContainers(o).join(',')}`,
      ],
      [isRunningUnready, 'InProgress', 'Pod is running but is not Ready'],
    ],
    ReplicaSet: [
      [holds('ReplicaFailure'), 'InProgress', 'Replica Failure condition. Check Pods'],
      tooFew('fullyLabeledReplicas', 'Labelled'),
      tooFew('availableReplicas', 'Available'),
      tooMany,
    ],
    StatefulSet: [
      [is('spec.updateStrategy.type', 'OnDelete'), 'Current'],
      tooFew('replicas', 'Replicas'),
      tooFew('readyReplicas', 'Ready'),
      tooMany,
      tooFew(
        'updatedReplicas',
        'updated',
        (o) => desired(o) - o.number('spec.updateStrategy.rollingUpdate.partition'),
      ),
    ],
  }),
);

const otherRules: readonly Rule[] = [
  [holds('Stalled'), 'Failed', messageOf('Stalled')],
  [holds('Ready'), 'Current'],
  [(o) => o.condition('Ready') !== undefined, 'InProgress', messageOf('Ready')],
];

const hookRules = new Map(
  Object.entries<readonly Rule[]>({
    Job: [[holds('Complete'), 'Current'], jobFailed, [otherwise, 'InProgress', 'Job in progress']],
    Pod: [
      [is('status.phase', 'Succeeded'), 'Current'],
      [is('status.phase', 'Failed'), 'Failed', (o) => `pod ${o.get('metadata.name')} failed`],
      [otherwise, 'InProgress', 'Pod in progress'],
    ],
  }),
);

function judge(rules: readonly Rule[], kind: string, object: JsonObject): Readiness {
  const reader = new ObjectReader(kind, object);
  const [, status = 'Current', message = 'Resource is current'] =
    rules.find(([applies]) => applies(reader)) ?? [];
  return { status, message: typeof message === 'string' ? message : message(reader) };
}

/** Judges an object for `--wait`. */
export function readinessOf(kind: string, object: JsonObject): Readiness {
  return judge([...commonRules, ...(rulesByKind.get(kind) ?? otherRules)], kind, object);
}

/** Judges an object for `--wait-for-jobs`. */
export const readinessWithJobs = (kind: string, object: JsonObject): Readiness => {
  return kind === 'Job' ? hookReadiness(kind, object) : readinessOf(kind, object);
};

/** Judges a hook. A Job or a Pod must finish; any other object only has to exist. */
export function hookReadiness(kind: string, object: JsonObject): Readiness {
  return judge(hookRules.get(kind) ?? [], kind, object);
}
