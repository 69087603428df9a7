/**
 * The corrections to the simulation that would change a stored session's objects or its mark, each
 * with the release of Kubarium that made it. A history that is older keeps the earlier behaviour.
 */
import type { RecordedChoices } from '../kernel/choices.ts';

/** The revision of each release's simulation. Sessions store these numbers. */
export const revisions = {
  '37c7164': -1,
  cd656bc: 0,
  '63f09cf5': 4,
  '1.0.0': 5,
  '1.1.0': 6,
  '1.2.0': 7,
} as const;

export const currentRevision: number = Math.max(...Object.values(revisions));

/** Each entry keeps earlier code or data for good. A correction that only changes output needs none. */
export const corrections = {
  /** The manifest of metrics-server has HTTPS probes. */
  metricsServerProbes: 'cd656bc',
  /** The manifest of ingress-nginx has its admission webhook. */
  ingressWebhook: '63f09cf5',
  /** The manifest of the local path provisioner has a teardown script. */
  localPathTeardown: '63f09cf5',
  /** The documentation's examples have the images and names of the current pages. */
  currentExamples: '1.0.0',
  /** The built-in Helm charts apply more values. */
  chartValues: '1.0.0',
  /** dl.k8s.io serves the version that a URL names. */
  versionedBinaries: '1.0.0',
  /** Containers share their machine's CPUs, a limit slows all work, and a tmpfs counts as memory. */
  resourceModel: '1.1.0',
  /** The chart of `helm create` has Helm's test Pod, default route and unquoted Pod labels. */
  helmCreateObjects: '1.1.0',
  /** Servers stop as the real ones do. See `Program.earlierOnSigterm`. */
  sigtermActions: '1.1.0',
  /** nginx applies `proxy_cache`. */
  nginxProxyCache: '1.1.0',
  /** The images of PostgreSQL 11 and older have /docker-entrypoint.sh. */
  postgresRootEntryPoint: '1.1.0',
  /** `kubectl drain --disable-eviction --dry-run=server` deletes no Pod. */
  drainDryRun: '1.1.0',
  /** The registries have the images of popular courses. */
  courseImages: '1.1.0',
  /** `node` runs JavaScript, `npm` works, and the laptop and the package archives have both. */
  nodeRunsCode: '1.1.0',
  /** A lesson's name that reads `writes` or `pages` forgets those of the previous step. */
  namesFollowSteps: '1.1.0',
  /** `hey` runs more slowly if `-q` exceeds the limit, instead of refusing. */
  heySlowsDown: '1.1.0',
  /** MongoDB stores documents, checks logins and runs its init scripts. */
  mongoData: '1.1.0',
  /** kuard has its API and its workload, and responds with 404 to an unknown path. */
  kuardFeatures: '1.1.0',
  /** The documentation's examples have the fields that a reader may uncomment. */
  exampleComments: '1.1.0',
  /** The definition of Calico's Installation is too large for a client-side apply. */
  largeCalicoDefinition: '1.1.0',
  /** A stand-in runs the commands, exec probes and hooks that it can, and answers on any port. */
  standInCommands: '1.1.0',
  /** A package installs all of its programs, and Rocky Linux has httpd-tools. */
  packagePrograms: '1.1.0',
  /** The add-ons' images have their other real names and tags, and work with those releases' manifests. */
  addonReleases: '1.1.0',
  /** `ash`, `dash`, `fgrep` and `killall5` run, git can be installed, and `127.1` is an address. */
  commandNames: '1.1.0',
  /** `jobs` lists the shell's jobs in a substitution or a pipeline, and takes job specs. */
  jobsInSubshells: '1.1.0',
  /** AppArmor denies writes to any path, also in volumes, and its parser requires a rule's comma. */
  appArmorPaths: '1.1.0',
  /** An update ignores the namespace of a cluster-scoped object. */
  strayNamespace: '1.1.0',
  /** Sample servers such as podinfo have more of their real pages, and no home page at other paths. */
  samplePages: '1.1.0',
  /** A Deployment's `minReadySeconds: 0` reaches its existing ReplicaSet. */
  minReadySecondsReset: '1.1.0',
  /** A manifest in JSON is read by the rules of JSON, and Helm refuses YAML that is not Unicode. */
  fileFormats: '1.1.0',
  /** Each release of Kubernetes has its own feature gates, locks and dependencies. */
  versionedGates: '1.1.0',
  /** After `mv`, a file such as etcd's database still gets its program's writes. */
  renameKeepsWriter: '1.1.0',
  /** On vi's standard input, `:g` and `:v` run a command on the lines that they select. */
  exGlobal: '1.1.0',
  /** `psql -c` runs the last of several statements even if no semicolon ends it. */
  psqlLastStatement: '1.1.0',
  /** The kubelet refuses a static Pod that refers to API objects. */
  staticPodReferences: '1.1.0',
  /** The API server exits if it cannot write its audit log, or its policy or keys have a wrong type. */
  auditAndEncryptionChecks: '1.1.0',
  /** The controller manager cannot sign with a file of several certificates. */
  signerRefusesBundle: '1.1.0',
  /** kubeadm writes its add-ons anew, except for the replica count and their configuration. */
  upgradeReplacesAddons: '1.1.0',
  /** Before an upgrade, kubeadm runs a Job with `pause -v`, and looks for the manifests. */
  upgradeRunsJob: '1.1.0',
  /** The default roles have more of the rules that Kubernetes 1.35 to 1.37 added. */
  newerDefaultRoles: '1.1.0',
  /** A task's goals must outlast the probes' thresholds, and in a repair the replacement of the Pods. */
  lastingRepairs: '1.1.0',
  /** Goals read what a command ran and changed, instead of its text. */
  commandEffects: '1.1.0',
  /** Goals compare the paths of probes and hooks, and more quantities, by meaning. */
  moreSpellings: '1.1.0',
} as const satisfies Record<string, keyof typeof revisions>;

export type Correction = keyof typeof corrections;

/** @param revision that of a history, as in `Machine.revision`. */
export const hasCorrection = (revision: number, correction: Correction): boolean =>
  revision >= revisions[corrections[correction]];

const startRules = ['resourceModel'] as const satisfies Correction[];

/** A correction that cannot take effect in a running world. */
export type StartRule = (typeof startRules)[number];

/** @param startRevision as in `Machine.startRevision`. */
export function missingStartRules(startRevision: number): StartRule[] {
  return startRules.filter((rule) => !hasCorrection(startRevision, rule));
}

/** The key under which a history's book names its revision, unless that is the current one. */
export const revisionKey = 'revision';

export const revisionOf = (book: RecordedChoices | undefined): number =>
  Number(book?.[revisionKey] ?? currentRevision);
