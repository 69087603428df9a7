/**
 * local-path-provisioner: creates a volume for each claim of its class, as a directory on the node
 * that the scheduler chose for the claim's first Pod, and deletes volumes whose claims are gone.
 * Upstream: github.com/rancher/local-path-provisioner (provisioner.go), and the library
 * kubernetes-sigs/sig-storage-lib-external-provisioner (controller.go).
 *
 * Simplified (Volumes; note localPathSetup): The local-path-provisioner add-on runs a helper Pod only to delete a volume,
 * and ignores `setup` and `helperPod.yaml` in its ConfigMap. The kubelet creates the directory.
 */
import type { Daemon, Process, Program } from '../../host/index.ts';
import { keyOf } from '../../api/object.ts';
import type { PersistentVolumeClaim, StorageClass } from '../../api/types.gen.ts';
import {
  type ObjectEvent,
  ApiClient,
  defineController,
  ControllerRunner,
  InformerFactory,
  enqueueSelf,
  klog,
  type ReconcileResult,
  nothingToDo,
  type ReconcileView,
  waitsForConsumer,
} from '../../k8s/client/index.ts';
import { inClusterConfig } from '../../k8s/client/in-cluster.ts';
import { storageClassOf } from '../../api/storage.ts';
import { reportNotSimulated } from '../../host/notes/not-simulated.ts';
import { parseCommandLine } from '../../k8s/client/command-line.ts';
import { exitingDaemon } from '../../k8s/client/start-up.ts';
import { formatTime } from '../../kernel/calendar.ts';
import { describeNotSimulated } from '../../lib/settings.ts';
import { type NodePaths, directoryOn, readNodePaths } from './node-paths.ts';
import { localPathAnnotations, localPathFlags, localPathParameters } from './settings.ts';
import {
  type HelperSettings,
  defaultTeardown,
  helperPodFor,
  helperPodPrefix,
} from './helper-pod.ts';

export const localPathProvisioner: Program = {
  name: 'local-path-provisioner',
  onSigterm: { exitCode: 0 },
  start,
};

const driver = 'rancher.io/local-path';
const provisionerAnnotation = 'volume.kubernetes.io/storage-provisioner';
const nodeAnnotation = 'volume.kubernetes.io/selected-node';
const volumeNodeAnnotation = 'local.path.provisioner/selected-node';
const provisionedByAnnotation = 'pv.kubernetes.io/provisioned-by';

function start(process: Process): Daemon {
  const log = (level: string, message: string) =>
    process.printError(
      `time="${formatTime(process.site.clock)}" level=${level} msg="${message}"\n`,
    );
  const args = process.args.filter((word) => word !== 'start');
  const flags = parseCommandLine(
    args.map((word) => word.replace(/^-(?=[a-z])/, '--')),
    localPathFlags,
  );
  if (typeof flags === 'string') {
    log(
      'fatal',
      `Critical error: ${flags.replace('unknown flag: -', 'flag provided but not defined: ')}`,
    );
    return exitingDaemon(process);
  }
  reportNotSimulated(process, localPathFlags, flags);
  const file = flags.get('config') ?? '/etc/config/config.json';
  const first = readNodePaths(process, file);
  if (typeof first === 'string') {
    log('fatal', `Error starting daemon: ${first}`);
    return exitingDaemon(process);
  }
  let paths = first;
  // The file may change. If it becomes invalid, its last valid version stays in effect.
  const currentPaths = () => {
    const read = readNodePaths(process, file);
    if (typeof read === 'string') log('error', `failed to load the new config file: ${read}`);
    else paths = read;
    return paths;
  };
  const config = inClusterConfig(process);
  if (typeof config === 'string') {
    klog(process, 'E', 'main.go:289', `"Error starting daemon" err="${config}"`);
    process.end(1);
    return {};
  }
  const { server, credential } = config;
  const client = new ApiClient(process, {
    server,
    credential,
    userAgent: 'local-path-provisioner/v0.0.31',
    qps: 5,
    burst: 10,
  });
  const informers = new InformerFactory(client);
  new ControllerRunner(
    { client, informers },
    provisioner(currentPaths, {
      namespace: process.env['POD_NAMESPACE'] ?? 'local-path-storage',
      teardown: process.files.read('/etc/config/teardown') ?? defaultTeardown,
    }),
  ).start();
  informers.start();
  klog(process, 'I', 'controller.go:824', `"Starting provisioner controller ${driver}"`);
  return {};
}

const provisioner = (paths: () => NodePaths, helper: HelperSettings) =>
  defineController({
    name: driver,
    watches: {
      PersistentVolumeClaim: enqueueSelf,
      PersistentVolume: enqueueSelf,
      Pod: ({ metadata: { name } }) =>
        name.startsWith(helperPodPrefix) ? [name.slice(helperPodPrefix.length)] : [],
    },
    reads: ['StorageClass', 'Node'],
    reconcile: (view, key) =>
      key.includes('/') ? provision(view, key, paths) : remove(view, key, helper),
  });

function provision(view: ReconcileView, key: string, paths: () => NodePaths): ReconcileResult {
  const claim = view.get('PersistentVolumeClaim', key);
  if (
    claim === undefined ||
    claim.spec.volumeName ||
    claim.metadata.deletionTimestamp !== undefined
  ) {
    return nothingToDo;
  }
  const { annotations } = claim.metadata;
  if (annotations?.[provisionerAnnotation] !== driver) return nothingToDo;
  const storageClass = view.get('StorageClass', storageClassOf(claim));
  if (storageClass?.provisioner !== driver) return nothingToDo;
  const node = annotations[nodeAnnotation];
  if (node === undefined && waitsForConsumer(storageClass)) return nothingToDo;
  const error = validateClaim(claim);
  if (error !== undefined) return failed(claim, error);
  if (node === undefined) return failed(claim, 'configuration error, no node was specified');
  const name = `pvc-${claim.metadata.uid}`;
  if (view.get('PersistentVolume', name) !== undefined) return nothingToDo;
  const { parameters = {}, metadata } = storageClass;
  const directory = directoryOn(paths(), node, parameters['nodePath']);
  if (typeof directory !== 'string') return failed(claim, directory.error);
  const notes = [
    ...describeNotSimulated(localPathParameters, Object.entries(parameters)),
    ...describeNotSimulated(
      localPathAnnotations,
      Object.entries({ ...metadata.annotations, ...annotations }),
    ),
  ];
  const message = `External provisioner is provisioning volume for claim "${keyOf(claim)}"`;
  return {
    events: [
      claimEvent(claim, 'Normal', 'Provisioning', message),
      ...notes.map((note) => claimEvent(claim, 'Warning', 'NotSimulated', note.message)),
    ],
    writes: [
      {
        verb: 'create',
        kind: 'PersistentVolume',
        key: name,
        body: volumeFor(claim, storageClass, { name, node, directory }),
        accepts: [409],
        because: ['{} needs a volume on {}', claim.metadata.name, node],
        done: () =>
          claimEvent(
            claim,
            'Normal',
            'ProvisioningSucceeded',
            `Successfully provisioned volume ${name}`,
          ),
      },
    ],
  };
}

/** Returns an error if a directory on one node cannot satisfy the claim. */
function validateClaim({ spec }: PersistentVolumeClaim): string | undefined {
  if (spec.volumeMode === 'Block') return `${driver} does not support block volume provisioning`;
  if (spec.selector !== undefined) return 'claim.Spec.Selector is not supported';
  const isOfOneNode = (spec.accessModes ?? []).every((mode) => /^ReadWriteOnce(Pod)?$/.test(mode));
  return isOfOneNode
    ? undefined
    : 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes';
}

const failed = (claim: PersistentVolumeClaim, why: string): ReconcileResult => ({
  writes: [],
  events: [
    claimEvent(
      claim,
      'Warning',
      'ProvisioningFailed',
      `failed to provision volume with StorageClass "${storageClassOf(claim)}": ${why}`,
    ),
  ],
});

const claimEvent = (
  about: PersistentVolumeClaim,
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
): ObjectEvent => ({ about, draft: { type, reason, message } });

interface VolumeLocation {
  readonly name: string;
  readonly node: string;
  readonly directory: string;
}

function volumeFor(
  { metadata, spec }: PersistentVolumeClaim,
  storageClass: StorageClass,
  location: VolumeLocation,
): object {
  const { namespace, name, uid, resourceVersion } = metadata;
  const path = `${location.directory}/${location.name}_${namespace}_${name}`;
  const isThere = { key: 'kubernetes.io/hostname', operator: 'In', values: [location.node] };
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name: location.name,
      annotations: {
        [volumeNodeAnnotation]: location.node,
        [provisionedByAnnotation]: driver,
      },
    },
    spec: {
      accessModes: spec.accessModes ?? [],
      capacity: { storage: spec.resources?.requests?.['storage'] ?? '0' },
      claimRef: {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        namespace,
        name,
        uid,
        resourceVersion,
      },
      hostPath: { path, type: 'DirectoryOrCreate' },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [isThere] }] } },
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      storageClassName: storageClass.metadata.name,
      volumeMode: spec.volumeMode ?? 'Filesystem',
    },
  };
}

/** Deletes a released volume after a helper Pod has removed its directory, and then that Pod. */
function remove(view: ReconcileView, name: string, helper: HelperSettings): ReconcileResult {
  const volume = view.get('PersistentVolume', name);
  const podKey = `${helper.namespace}/${helperPodPrefix}${name}`;
  const pod = view.get('Pod', podKey);
  const because = ['the claim of {} is gone, and its policy is Delete', name] as const;
  const deleting = (kind: 'Pod' | 'PersistentVolume', key: string): ReconcileResult => ({
    writes: [{ verb: 'delete', kind, key, accepts: [404], because }],
  });
  if (volume === undefined)
    return pod === undefined || pod.metadata.deletionTimestamp
      ? nothingToDo
      : deleting('Pod', podKey);
  const { annotations, deletionTimestamp } = volume.metadata;
  if (annotations?.[provisionedByAnnotation] !== driver) return nothingToDo;
  if (volume.status?.phase !== 'Released' || deletionTimestamp !== undefined) return nothingToDo;
  if (volume.spec.persistentVolumeReclaimPolicy !== 'Delete') return nothingToDo;
  const node = annotations[volumeNodeAnnotation] ?? '';
  if (pod?.status?.phase === 'Succeeded' || view.get('Node', node) === undefined)
    return deleting('PersistentVolume', name);
  if (pod === undefined) {
    const body = helperPodFor(volume, node, helper);
    return {
      writes: [{ verb: 'create', kind: 'Pod', key: podKey, body, accepts: [409], because }],
    };
  }
  if (pod.status?.phase !== 'Failed') return nothingToDo;
  const message = `failed to delete volume ${name}: the helper pod ${pod.metadata.name} failed`;
  return {
    writes: [],
    events: [{ about: volume, draft: { type: 'Warning', reason: 'VolumeFailedDelete', message } }],
  };
}
