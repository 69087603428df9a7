/**
 * Removes expected differences from recorded objects: fields set by admission and allocators rather
 * than by defaulting, and changes between the recorded 1.25 and 1.33.
 */
import type { JsonObject } from '../../src/lib/json.ts';

/** A line of `examples-dryrun.jsonl`. */
export interface RecordedDryRun {
  readonly src: string;
  readonly i: number;
  readonly gvk: readonly [string, string];
  readonly code: number;
  readonly in: JsonObject;
  readonly out: JsonObject;
  readonly status?: {
    readonly message?: string;
    readonly details?: { readonly causes?: readonly Cause[] };
  };
}
interface Cause {
  readonly reason: string;
  readonly message: string;
  readonly field: string;
}

type Fields = Record<string, unknown>;

/** Returns our object and the recorded one without the fields that defaulting does not set. */
export function normalise(object: JsonObject, recorded: RecordedDryRun): readonly [Fields, Fields] {
  const ours = structuredClone(object) as Fields;
  const theirs = structuredClone(recorded.out) as Fields;
  for (const side of [ours, theirs]) {
    const metadata = side['metadata'] as Fields;
    for (const name of [
      'uid',
      'creationTimestamp',
      'managedFields',
      'resourceVersion',
      'selfLink',
    ]) {
      delete metadata[name];
    }
    delete metadata['namespace'];
    if (metadata['generateName'] !== undefined) delete metadata['name'];
  }
  strips[recorded.gvk[1]]?.(ours, theirs);
  return [ours, theirs];
}

type Strip = (ours: Fields, theirs: Fields) => void;

const specOf = (side: Fields) => (side['spec'] ?? {}) as Fields;

const strips: Readonly<Record<string, Strip>> = {
  Pod: (ours, theirs) => {
    stripSeccomp(ours, theirs);
    // 1.33 counts a Pod's generations; 1.25 did not.
    expectOne((ours['metadata'] as Fields)['generation']);
    delete (ours['metadata'] as Fields)['generation'];
    for (const side of [ours, theirs]) stripPodAdmission(side);
  },
  Service: (ours, theirs) => {
    for (const side of [ours, theirs]) {
      const spec = specOf(side);
      for (const name of allocated) delete spec[name];
      for (const port of (spec['ports'] ?? []) as Fields[]) delete port['nodePort'];
    }
  },
  Job: (ours, theirs) => {
    const spec = specOf(ours);
    expectSame(spec, 'podReplacementPolicy', 'TerminatingOrFailed');
    expectSame(spec, 'manualSelector', false);
    for (const side of [ours, theirs]) stripJobLabels(side);
  },
  StatefulSet: (ours, theirs) => {
    // The field was added in 1.27.
    expectSame(specOf(ours), 'persistentVolumeClaimRetentionPolicy', {
      whenDeleted: 'Retain',
      whenScaled: 'Retain',
    });
    delete specOf(theirs)['persistentVolumeClaimRetentionPolicy'];
  },
  NetworkPolicy: (_ours, theirs) => {
    // The status was removed in 1.28.
    delete theirs['status'];
  },
  PersistentVolumeClaim: (ours, theirs) => {
    for (const side of [ours, theirs]) delete (side['metadata'] as Fields)['finalizers'];
  },
  PersistentVolume: (ours, theirs) => {
    for (const side of [ours, theirs]) {
      delete (side['metadata'] as Fields)['finalizers'];
      delete (side['status'] as Fields)['lastPhaseTransitionTime'];
    }
  },
};

const isSeccompKey = (key: string): boolean =>
  /^(container\.)?seccomp\.security\.alpha\.kubernetes\.io\//.test(key);

/**
 * Until 1.26 the API server synchronized the seccomp annotations with the fields that replaced
 * them.
 */
function stripSeccomp(ours: Fields, theirs: Fields): void {
  const annotated = [ours, theirs].some((side) =>
    Object.keys(((side['metadata'] as Fields)['annotations'] ?? {}) as Fields).some(isSeccompKey),
  );
  if (!annotated) return;
  for (const side of [ours, theirs]) {
    const metadata = side['metadata'] as Fields;
    const annotations = { ...(metadata['annotations'] as Fields) };
    for (const key of Object.keys(annotations)) if (isSeccompKey(key)) delete annotations[key];
    delete metadata['annotations'];
    if (Object.keys(annotations).length > 0) metadata['annotations'] = annotations;
    delete (specOf(side)['securityContext'] as Fields | undefined)?.['seccompProfile'];
  }
}

/** Checks and removes a field that 1.33 defaults and 1.25 did not. */
function expectSame(fields: Fields, name: string, value: unknown): void {
  if (JSON.stringify(fields[name]) !== JSON.stringify(value)) {
    throw new Error(`${name} is ${JSON.stringify(fields[name])}`);
  }
  delete fields[name];
}

/**
 * 1.27 added a prefix to a Job's labels. The unprefixed labels remain, but are not in the selector.
 */
function stripJobLabels(side: Fields): void {
  const spec = specOf(side);
  const template = (spec['template'] as Fields)['metadata'] as Fields;
  const selector = (spec['selector'] ?? {}) as Fields;
  for (const labels of [
    template['labels'],
    (side['metadata'] as Fields)['labels'],
    selector['matchLabels'],
  ]) {
    const map = (labels ?? {}) as Fields;
    if (labels === selector['matchLabels']) {
      const uid = map['batch.kubernetes.io/controller-uid'];
      if (uid !== undefined) map['controller-uid'] = uid;
    }
    for (const key of Object.keys(map)) if (key.startsWith('batch.kubernetes.io/')) delete map[key];
  }
}

function expectOne(generation: unknown): void {
  if (generation !== 1) throw new Error(`generation ${String(generation)} of a new object`);
}

const allocated = [
  'clusterIP',
  'clusterIPs',
  'ipFamilies',
  'ipFamilyPolicy',
  'healthCheckNodePort',
];

const isTokenVolume = ({ name }: Fields): boolean => String(name).startsWith('kube-api-access-');
const isAdmissionToleration = ({ key, effect }: Fields): boolean =>
  effect === 'NoExecute' &&
  (key === 'node.kubernetes.io/not-ready' || key === 'node.kubernetes.io/unreachable');

/** Removes what the ServiceAccount, Priority and DefaultTolerationSeconds admission plugins add. */
function stripPodAdmission(side: Fields): void {
  const spec = specOf(side);
  for (const name of ['priority', 'preemptionPolicy', 'serviceAccountName', 'serviceAccount']) {
    delete spec[name];
  }
  dropItems(spec, 'volumes', isTokenVolume);
  dropItems(spec, 'tolerations', isAdmissionToleration);
  for (const list of ['containers', 'initContainers', 'ephemeralContainers']) {
    for (const container of (spec[list] ?? []) as Fields[]) {
      dropItems(container, 'volumeMounts', isTokenVolume);
    }
  }
}

function dropItems(fields: Fields, name: string, isDropped: (item: Fields) => boolean): void {
  if (!Array.isArray(fields[name])) return;
  const kept = (fields[name] as Fields[]).filter((item) => !isDropped(item));
  if (kept.length === 0) delete fields[name];
  else fields[name] = kept;
}

const examples = 'website:content/en/examples';

export const knownDifferences = {
  /** Documents with fields that were added after 1.25. */
  readableSince: new Set([
    `${examples}/controllers/job-backoff-limit-per-index-example.yaml #0`,
    `${examples}/controllers/job-pod-failure-policy-config-issue.yaml #0`,
    `${examples}/controllers/job-pod-failure-policy-example.yaml #0`,
    `${examples}/controllers/job-pod-failure-policy-failjob.yaml #0`,
    `${examples}/controllers/job-pod-failure-policy-ignore.yaml #0`,
    `${examples}/application/deployment-sidecar.yaml #0`,
    `${examples}/application/job/job-sidecar.yaml #0`,
    `${examples}/pods/pod-with-scheduling-gates.yaml #0`,
    `${examples}/pods/user-namespaces-stateless.yaml #0`,
    `${examples}/pods/storage/projected-clustertrustbundle.yaml #0`,
  ]),

  /** Documents that 1.25 accepted and 1.33 rejects, by title. */
  refusedSince: {} as Readonly<Record<string, unknown>>,

  /** Returns the recorded causes, except for IP family errors, which come from the allocator. */
  causesOf: ({ status }: RecordedDryRun): readonly Cause[] =>
    (status?.details?.causes ?? []).filter(
      ({ message }) =>
        !message.includes('not configured on this cluster') &&
        !message.includes('not configured for dual-stack'),
    ),

  /** Sorts the errors of each field, because upstream iterates over label maps in random order. */
  sorted: (causes: readonly Cause[]): readonly Cause[] => {
    // A wrong value in two labels (see stripJobLabels) is reported twice.
    const texts = new Set(causes.map((cause) => JSON.stringify(cause)));
    return [...texts]
      .map((text) => JSON.parse(text) as Cause)
      .sort((a, b) => (a.field === b.field ? (a.message < b.message ? -1 : 1) : 0));
  },
};
