/** The flags that several commands share. */

export const all = {
  type: 'boolean',
  default: false,
  usage: 'Act on every object of the type in this namespace.',
} as const;
export const allNamespaces = {
  short: 'A',
  type: 'boolean',
  default: false,
  usage: 'Look in every namespace. This overrides -n.',
} as const;
const allowMissingTemplateKeys = {
  type: 'boolean',
  default: true,
  usage: 'With false, a JSONPath or Go template fails when it reads a field that the object lacks.',
} as const;
export const appendHash = {
  type: 'boolean',
  default: false,
  usage: 'End the name with a hash of the data, so that new data gets a new name.',
} as const;
export const attach = {
  type: 'boolean',
  default: false,
  usage: 'Connect to the container once it runs. -i turns this on.',
} as const;
export const cascade = {
  type: 'string',
  default: 'background',
  bare: 'background',
  usage:
    'What happens to the objects that a deleted object owns, such as a ReplicaSet\'s Pods: "background" deletes them afterwards, "foreground" deletes them first, and "orphan" keeps them.',
} as const;
export const chunkSize = {
  type: 'int',
  default: 500,
  usage: 'How many objects to fetch in one request. 0 fetches the whole list at once.',
} as const;
export const clusterrole = {
  type: 'string',
  default: '',
  usage: 'The ClusterRole to grant.',
} as const;
export const container = {
  short: 'c',
  type: 'string',
  default: '',
  usage:
    'Which container of the Pod to use. The default is the first, unless the annotation kubectl.kubernetes.io/default-container names another.',
} as const;
export const containers = {
  short: 'c',
  type: 'string',
  default: '*',
  usage: 'The containers to change, by name. * matches any text.',
} as const;
export const detachKeys = {
  type: 'string',
  default: 'ctrl-p,ctrl-q',
  since: 'detachKeys',
  usage: 'The keys that disconnect your terminal and leave the container running.',
} as const;
export const dryRun = {
  type: 'string',
  default: 'none',
  bare: 'unchanged',
  usage:
    'Try the command without changing the cluster. With "client", kubectl only builds the object: add -o yaml to get a manifest. With "server", the API server also validates it, but stores nothing. "none" runs the command normally.',
} as const;
export const embedCerts = {
  type: 'boolean',
  default: false,
  usage:
    'Copy the contents of the certificate and key files into the kubeconfig, instead of their paths.',
} as const;
export const env = {
  type: 'array',
  default: [],
  usage: 'An environment variable, as NAME=value. Repeat it for more variables.',
} as const;
export const fieldManager = {
  type: 'string',
  default: 'kubectl-create',
  usage: 'The name under which metadata.managedFields records the fields that this command sets.',
} as const;
export const fieldSelector = {
  type: 'string',
  default: '',
  usage:
    'Choose objects by field, such as status.phase=Running or spec.nodeName!=worker-1. Join conditions with commas. Each type allows only a few fields.',
} as const;
export const filename = {
  short: 'f',
  type: 'list',
  default: [],
  usage:
    'Take the objects from a manifest in YAML or JSON: a file, a directory, a URL, or - for standard input.',
} as const;
export const force = {
  type: 'boolean',
  default: false,
  usage:
    'Delete without waiting for the kubelet to confirm that the containers have stopped. They may keep running for a while.',
} as const;
export const forceConflicts = {
  type: 'boolean',
  default: false,
  usage: 'With --server-side, take over fields that another field manager owns.',
} as const;
export const fromEnvFile = {
  type: 'list',
  default: [],
  usage: 'A file of KEY=value lines. Each line becomes one key.',
} as const;
export const fromFile = {
  type: 'list',
  default: [],
  usage:
    'A file to store under its own name, or KEY=PATH to choose the key. A directory gives one key for each regular file in it.',
} as const;
export const fromLiteral = {
  type: 'array',
  default: [],
  usage: 'One entry, as KEY=value. Repeat it for more entries.',
} as const;
export const gracePeriod = {
  type: 'int',
  default: -1,
  usage:
    "The seconds that a deleted Pod gets to stop before it is killed. -1 uses the Pod's own setting. 0 needs --force.",
} as const;
export const group = {
  type: 'array',
  default: [],
  usage: 'A group that gets the role. Repeat it for more groups.',
} as const;
export const image = { type: 'string', default: '', usage: "The container's image." } as const;
export const imagePullPolicy = {
  type: 'string',
  default: '',
  usage:
    "When the kubelet pulls the image: Always, IfNotPresent or Never. The default depends on the image's tag.",
} as const;
const kustomize = {
  short: 'k',
  type: 'string',
  default: '',
  usage: 'Take the objects from a directory with a kustomization.yaml, instead of from -f and -R.',
} as const;
export const local = {
  type: 'boolean',
  default: false,
  usage: 'Work on the manifest from -f only, and send nothing to the cluster.',
} as const;
export const noHeaders = {
  type: 'boolean',
  default: false,
  usage: "Leave out the table's first line, which names the columns.",
} as const;
export const output = {
  short: 'o',
  type: 'string',
  default: '',
  formats: [
    'json',
    'yaml',
    'kyaml',
    'name',
    'go-template',
    'go-template-file',
    'template',
    'templatefile',
    'jsonpath',
    'jsonpath-as-json',
    'jsonpath-file',
  ],
  usage: 'How to print the result.',
} as const;
export const overrideType = {
  type: 'string',
  default: 'merge',
  usage: 'The patch type of --overrides: merge, strategic or json.',
} as const;
export const overrides = {
  type: 'string',
  default: '',
  usage: 'A patch in JSON for the new object. Use it for fields that have no flag.',
} as const;
export const podRunningTimeout = {
  type: 'duration',
  default: '1m0s',
  usage: 'How long to wait for a running Pod, such as 30s or 2m.',
} as const;
export const pruneAllowlist = {
  type: 'array',
  default: [],
  usage:
    'A type that --prune may delete, such as apps/v1/Deployment. Repeat it for more types. It replaces the built-in list.',
} as const;
export const quiet = {
  short: 'q',
  type: 'boolean',
  default: false,
  usage: "Hide kubectl's own messages, and show only the container's output.",
} as const;
export const recursive = {
  short: 'R',
  type: 'boolean',
  default: false,
  usage: 'Also read the subdirectories of a directory given with -f.',
} as const;
export const resource = {
  type: 'list',
  default: [],
  usage: 'The resource types to allow, such as pods, pods/log or deployments.apps.',
} as const;
export const resourceName = {
  type: 'list',
  default: [],
  usage: 'Allow only the object with this name. Repeat it for more objects.',
} as const;
export const resourceVersion = {
  type: 'string',
  default: '',
  usage:
    'Fail if the object no longer has this metadata.resourceVersion. Works for one object only.',
} as const;
export const saveConfig = {
  type: 'boolean',
  default: false,
  usage:
    'Store the manifest in the last-applied-configuration annotation, which a later "kubectl apply" needs to find removed fields.',
} as const;
export const selector = {
  short: 'l',
  type: 'string',
  default: '',
  usage:
    "Choose objects by label: app=web, tier!=db, 'env in (dev,test)' or 'env notin (prod)'. Join conditions with commas; all must be true.",
} as const;
export const serverSide = {
  type: 'boolean',
  default: false,
  usage: 'Let the API server merge the manifest and report conflicts (Server-Side Apply).',
} as const;
export const serviceaccount = {
  type: 'list',
  default: [],
  usage: 'A ServiceAccount that gets the role, as NAMESPACE:NAME. Repeat it for more.',
} as const;
export const showManagedFields = {
  type: 'boolean',
  default: false,
  usage: 'Include metadata.managedFields, which kubectl normally hides.',
} as const;
export const showSwap = {
  type: 'boolean',
  default: false,
  since: 'topShowsSwap',
  usage: 'Also show how much swap is used.',
} as const;
export const stdin = {
  short: 'i',
  type: 'boolean',
  default: false,
  usage: 'Send your input to the container.',
} as const;
export const subresource = {
  type: 'string',
  default: '',
  usage: 'Act on a subresource, such as status, scale or resize.',
} as const;
export const tcp = {
  type: 'list',
  default: [],
  usage: "The Service's port and the Pods' port, as PORT:TARGET_PORT. Repeat it for more ports.",
} as const;
const template = {
  type: 'string',
  default: '',
  usage: 'The Go template for -o go-template, or its file for -o go-template-file.',
} as const;
export const timeout = {
  type: 'duration',
  default: '0s',
  usage: 'How long to wait for a deletion, such as 30s. With 0, kubectl chooses the limit.',
} as const;
export const tty = {
  short: 't',
  type: 'boolean',
  default: false,
  usage: 'Give the container a terminal. A shell needs both -i and -t.',
} as const;
export const useProtocolBuffers = {
  type: 'boolean',
  default: true,
  usage: 'Fetch the metrics as Protobuf instead of JSON.',
} as const;
export const user = {
  type: 'list',
  default: [],
  usage: 'A user who gets the role. Repeat it for more users.',
} as const;
export const validate = {
  type: 'string',
  default: 'strict',
  bare: 'strict',
  usage:
    'What happens when a manifest has an unknown or repeated field: "strict" or "true" refuses the manifest, "warn" drops the field with a warning, and "ignore" or "false" drops it silently.',
} as const;
export const verb = {
  type: 'list',
  default: [],
  usage: 'The actions to allow, such as get, list, watch, create, update, patch or delete.',
} as const;
export const wait = {
  type: 'boolean',
  default: false,
  usage: 'After deleting, return only when the finalizers have finished and the objects are gone.',
} as const;
export const windowsLineEndings = {
  type: 'boolean',
  default: false,
  usage: 'End the lines of the edited file with CRLF.',
} as const;

/** The flags of commands that print objects. */
export const printFlags = {
  'allow-missing-template-keys': allowMissingTemplateKeys,
  output,
  'show-managed-fields': showManagedFields,
  template,
} as const;

/** The flags of commands that read manifests. */
export const fileFlags = { filename, kustomize, recursive } as const;

/** The flags of commands that create objects. */
export const createFlags = {
  'dry-run': dryRun,
  'field-manager': fieldManager,
  'save-config': saveConfig,
  validate,
} as const;

/** Flags that every command takes. */
export const globalFlags = {
  as: {
    type: 'string',
    default: '',
    usage:
      'Act as another user, for example to test RBAC rules. A ServiceAccount is system:serviceaccount:NAMESPACE:NAME.',
  },
  'as-group': {
    type: 'array',
    default: [],
    usage: 'With --as, a group of that user. Repeat it for more groups.',
  },
  'as-uid': { type: 'string', default: '', usage: 'With --as, the UID of that user.' },
  'as-user-extra': {
    type: 'array',
    default: [],
    since: 'impersonatesUserExtra',
    usage: 'With --as, an extra attribute of that user, as KEY=value. Repeat it for more values.',
  },
  'cache-dir': {
    type: 'string',
    default: '$HOME/.kube/cache',
    usage: "Where kubectl caches the server's list of resource types.",
  },
  'certificate-authority': {
    type: 'string',
    default: '',
    usage: 'The file of the CA certificate that verifies the API server.',
  },
  'client-certificate': {
    type: 'string',
    default: '',
    usage: 'The file of the certificate that identifies you.',
  },
  'client-key': {
    type: 'string',
    default: '',
    usage: "The file of the client certificate's private key.",
  },
  cluster: {
    type: 'string',
    default: '',
    usage: "Use this cluster from the kubeconfig instead of the context's.",
  },
  context: { type: 'string', default: '', usage: 'Use this context instead of the current one.' },
  'disable-compression': {
    type: 'boolean',
    default: false,
    usage: 'Ask the API server for uncompressed responses.',
  },
  'insecure-skip-tls-verify': {
    type: 'boolean',
    default: false,
    usage:
      'Accept any server certificate. Another machine could then pretend to be the API server.',
  },
  kubeconfig: {
    type: 'string',
    default: '',
    usage: 'Read this file instead of $KUBECONFIG or ~/.kube/config.',
  },
  kuberc: {
    type: 'string',
    default: '',
    since: 'kubercFile',
    usage:
      'Read aliases and default flags from this file instead of ~/.kube/kuberc. KUBERC=off ignores the file.',
  },
  'log-flush-frequency': {
    type: 'duration',
    default: '5s',
    usage: 'How often kubectl writes out its own buffered log.',
  },
  'match-server-version': {
    type: 'boolean',
    default: false,
    usage: 'Fail unless kubectl and the API server have the same version.',
  },
  namespace: {
    short: 'n',
    type: 'string',
    default: '',
    usage: "Use this namespace instead of the context's.",
  },
  password: { type: 'string', default: '', usage: 'The password that goes with --username.' },
  profile: {
    type: 'string',
    default: 'none',
    usage: 'Measure kubectl itself with a Go profile, such as cpu, heap or goroutine.',
  },
  'profile-output': {
    type: 'string',
    default: 'profile.pprof',
    usage: 'The file that --profile writes.',
  },
  'request-timeout': {
    type: 'string',
    default: '0',
    usage: 'The time limit of each request, such as 5s. 0 means no limit.',
  },
  server: {
    short: 's',
    type: 'string',
    default: '',
    usage: "The API server's URL, such as https://10.0.0.10:6443.",
  },
  'tls-server-name': {
    type: 'string',
    default: '',
    usage: "The name that the server's certificate must have, if it is not the host in the URL.",
  },
  token: {
    type: 'string',
    default: '',
    usage: 'Identify yourself with this token, such as one from "kubectl create token".',
  },
  user: {
    type: 'string',
    default: '',
    usage: "Use the credentials of this user from the kubeconfig instead of the context's.",
  },
  username: { type: 'string', default: '', usage: 'The name for HTTP basic authentication.' },
  v: {
    short: 'v',
    type: 'int',
    default: 0,
    usage: 'How much kubectl logs. 6 shows each request, and 8 adds the bodies.',
  },
  vmodule: {
    type: 'string',
    default: '',
    usage: 'Log levels for single source files of kubectl, as PATTERN=LEVEL.',
  },
  'warnings-as-errors': {
    type: 'boolean',
    default: false,
    usage: 'Fail if the API server sends a warning.',
  },
} as const;
