/** The note that explains a failed command. Backquotes mark code. */
import type { CommandNoun, CommandProblems } from '../../../worker/protocol.ts';

const nouns: Readonly<Record<CommandNoun, string>> = {
  program: 'command',
  subcommand: 'subcommand',
  flag: 'flag',
  type: 'resource type',
  kind: 'kind',
  field: 'field',
  value: 'allowed value',
  container: 'container',
  image: 'local image',
  file: 'file or directory',
  host: 'machine',
  context: 'context',
  unit: 'systemd unit',
  release: 'release',
  repository: 'chart repository',
};

const drainFlags = {
  '--ignore-daemonsets': '`--ignore-daemonsets` leaves the Pods of DaemonSets on the node.',
  '--delete-emptydir-data':
    '`--delete-emptydir-data` also evicts Pods with an emptyDir, whose data is lost.',
  '--force': '`--force` also deletes Pods without a controller, which nothing creates again.',
};

const remedies = {
  apply: '`kubectl apply` also updates existing objects.',
  recreate: 'If it needs other settings, delete it and run the command again.',
  edit: 'If it needs other settings, change it with `kubectl edit`.',
  namespace: 'If you meant another namespace, choose it with `-n`.',
  none: 'You can use it as it is.',
};

const codes = (texts: readonly string[], separator = ', '): string =>
  texts.map((text) => `\`${text}\``).join(separator);

const problems: {
  readonly [Is in keyof CommandProblems]: (values: CommandProblems[Is]) => string;
} = {
  copiedPrompt: ({ prompt }) => `\`${prompt}\` is a prompt, not part of the command. Leave it out.`,
  comment: () =>
    'Nothing ran, because `#` starts a comment. In manuals, `#` is the prompt: leave it out.',
  quotedLine: () => 'The quotes around the whole line are not part of the command. Leave them out.',
  characters: ({ typed, meant, hasRun }) =>
    `${hasRun ? `The command ran, but took ${codes(typed, ' ')} as part of a value.` : `The line has typographic or full-width characters (${codes(typed, ' ')}).`} Type ${codes(meant, ' ')} instead.`,
  invisibleCharacter: ({ code }) =>
    `The line has a special space or an invisible character (${code}). The shell reads it as part of a word.`,
  unclosedQuote: ({ quote }) => `The quote \`${quote}\` is not closed.`,
  unclosedDocument: ({ marker }) =>
    `To end the text, type exactly \`${marker}\` on a line of its own, without spaces.`,
  backslash: () =>
    '`\\` continues a command only if it is the last character of a line. On one line, leave it out.',
  pastedYaml: () =>
    'This looks like YAML, but the console takes commands. Put it into a file in the editor, and apply that file.',
  placeholder: ({ typed }) =>
    `\`${typed}\` is a placeholder. Replace it with the real name or value${/^\W/.test(typed) ? ', without the brackets' : ''}.`,
  optionalPart: ({ typed }) => `In a manual, \`${typed}\` marks an optional part. Do not type it.`,

  wrongCase: ({ typed, meant }) =>
    `Upper and lower case matter: write \`${meant}\`, not \`${typed}\`.`,
  misspelt: ({ noun, typed, meant }) =>
    `There is no ${nouns[noun]} \`${typed}\` here. Did you mean \`${meant}\`?`,
  unknownWord: ({ noun, typed, known }) =>
    `There is no ${nouns[noun]} \`${typed}\` here.${known.length === 0 ? '' : ` ${known.length === 1 ? 'The only one is' : 'The choices are'} ${codes(known)}.`}`,
  missingWord: ({ word, before }) => `\`${word}\` is missing before \`${before}\`.`,
  extraWord: ({ typed }) => `The command has an extra \`${typed}\`.`,
  missingSpace: ({ meant }) => `A space is missing: write \`${meant}\`.`,
  extraSpace: ({ meant }) => `A space ends an argument. Write \`${meant}\` without spaces.`,
  verbFirst: ({ verb }) => `The subcommand \`${verb}\` comes first.`,
  dashes: ({ typed, meant }) =>
    `${meant.startsWith('--') ? 'A long flag starts with two dashes' : 'One-letter flags start with one dash'}: write \`${meant}\`, not \`${typed}\`.`,
  unknownFlag: ({ command, flag }) => `\`${command}\` has no flag \`${flag}\`.`,
  emptyVariable: ({ name }) =>
    `The variable \`$${name}\` is empty in this shell. Set it first, or type the real value.`,
  missingFlag: ({ command, flag }) => `\`${command}\` needs \`${flag}\` here.`,
  repeatedFlag: ({ flag, used, joined }) =>
    `kubectl uses only the last \`${flag}\`, here \`${used}\`.${joined && ` To combine them, write one with commas: \`${joined}\`.`}`,
  missingValue: ({ flag }) => `\`${flag}\` needs a value after it.`,
  wholeNumber: ({ flag, typed }) =>
    `\`${flag}\` takes one whole number${typed ? `, not \`${typed}\`` : ''}.`,
  usage: ({ usage }) =>
    `An argument is missing or extra. The form is \`${usage}\`${/[A-Z]/.test(usage) ? ', with your values for the words in capitals' : ''}.`,

  notInImage: ({ program }) =>
    `This container has no \`${program}\`. A container starts with only the programs of its image.`,
  runInPod: ({ program, example }) =>
    `\`${program}\` is in a Pod, not on the laptop. \`kubectl exec\` runs a command there, as in \`${example} …\`.`,
  runOnLaptop: ({ program, machine, isInside }) =>
    `This command ran ${machine ? `on \`${machine}\`` : 'in a container'}, where \`${program}\` is not set up. It works on the laptop${isInside ? ': `exit` leaves this shell' : ''}.`,
  runOnNode: ({ program, example }) =>
    `You are on the laptop, but \`${program}\` must run on a node. Log in to the node first, for example with \`${example}\`.`,
  afterSsh: ({ program, machine, operator }) =>
    `Your own shell handles \`${operator}\`, so \`${program}\` ran on the laptop. Put everything after \`ssh ${machine}\` in quotes.`,
  noKubeconfig: ({ machine, hasAdminConfig }) =>
    `kubectl found no kubeconfig on \`${machine}\`, so it tried localhost:8080. ${hasAdminConfig ? 'Copy `/etc/kubernetes/admin.conf` to `~/.kube/config`, and make your user its owner.' : '`kubeadm init` creates one on the control plane.'}`,
  noContext: () =>
    'No current context was found, so the command tried localhost:8080. Contexts come from the file that `$KUBECONFIG` names, or else from `~/.kube/config`.',
  misnamedKubeconfig: ({ path }) =>
    `The kubeconfig is in \`${path}\`, but kubectl and Helm read \`~/.kube/config\`, which does not exist. Copy the file to that name.`,
  rootKubeconfig: () =>
    "With `sudo`, the command looks for root's kubeconfig, not yours. Leave out `sudo`.",
  noQuorum: ({ machines }) =>
    `etcd cannot be reached on ${codes(machines)}. The API server works only while more than half of etcd's members do.`,
  plainHttpPort: () =>
    "The address starts with `https://`, but this port answered in plain HTTP. Use the server's HTTPS port, or `http://` if it has none.",
  needsRoot: () =>
    'Your user is not allowed to do this. Put `sudo` before the command to run it as root.',
  outsideRepository: () => 'git works in a repository’s directory. Go there with `cd` first.',
  rootDirectory: () =>
    'Your user may not enter this directory, and `sudo` cannot run `cd`. Use `sudo ls`, or become root with `sudo -i`.',
  localRedirect: ({ path, machine }) =>
    `Your own shell handles \`>\`, so it means \`${path}\` here, not ${machine ? `on \`${machine}\`` : 'in the container'}. Put the command and its \`>\` in quotes${machine ? '' : ', after `sh -c`'}.`,
  rootRedirect: ({ path }) =>
    `Your user may not write \`${path}\`, and \`sudo\` does not apply to \`>\`. Use \`| sudo tee ${path}\`, or \`tee -a\` to append.`,
  kubeadmHasRun: ({ machine }) =>
    `\`${machine}\` has files from an earlier \`kubeadm init\` or \`join\`. If that run worked, do not repeat it. To start again, \`kubeadm reset\` erases this machine's part of the cluster.`,
  kernelSetting: ({ machine, setting }) =>
    `kubeadm needs the kernel setting \`${setting}=1\` on \`${machine}\`. \`sysctl -w\` sets it until the next reboot; a file in \`/etc/sysctl.d\` sets it at every boot.`,
  noRuntime: ({ machine }) =>
    `kubeadm needs a container runtime, but containerd is not running on \`${machine}\`. Check that it is installed and started.`,
  criDisabled: ({ machine }) =>
    `containerd on \`${machine}\` answered without its CRI plugin, which Kubernetes needs. Check \`disabled_plugins\` in \`/etc/containerd/config.toml\`, and restart containerd after a change.`,
  joinFlag: ({ flag }) =>
    `\`${flag}\` is missing, or the cluster did not confirm it. On the control plane, \`kubeadm token create --print-join-command\` prints a complete new command.`,
  dataDirectoryInUse: ({ path }) =>
    `Nothing was restored, because \`${path}\` is not empty. Give \`--data-dir\` a directory that does not exist yet.`,
  etcdCertificates: ({ flags }) =>
    `etcd answers only clients with a certificate, and this command lacks ${codes(flags)}. kubeadm keeps the files in \`/etc/kubernetes/pki/etcd\`.`,
  notExecutable: ({ path }) => `To run the script \`${path}\`, put \`bash\` before it.`,
  manifestAsCommand: ({ path }) =>
    `\`${path}\` is a file, not a command. \`kubectl apply -f\` sends a manifest to the cluster.`,
  sshToPod: ({ name }) =>
    `\`${name}\` is a Pod, not a machine. \`kubectl exec\` opens a shell in a Pod.`,
  fileOnNode: ({ path, machines }) =>
    `You are on the laptop, which has no \`${path}\`. It is on ${codes(machines)}: log in with \`ssh\` first.`,
  fileInPod: ({ path, pod }) =>
    `You are on the laptop, which has no \`${path}\`. It exists in a container, for example in the Pod \`${pod}\`. \`kubectl exec\` runs a command there.`,
  noFile: ({ path, directory }) =>
    `\`${path}\` does not exist${directory ? ` in the current directory, \`${directory}\`` : ' on this machine'}.`,
  fileElsewhere: ({ path, found }) => `There is no \`${path}\` here, but there is \`${found}\`.`,

  missingType: ({ name, kinds }) =>
    `kubectl needs the resource type before the name${
      kinds.length === 0
        ? `, as in \`deployment ${name}\` or \`pod ${name}\``
        : `: ${codes(
            kinds.map((kind) => `${kind.toLowerCase()} ${name}`),
            ' or ',
          )}`
    }.`,
  typeWithSlash: ({ verb, meant }) =>
    `\`kubectl ${verb}\` takes a Pod's name alone, or a type and a name with a slash: \`${meant}\`.`,
  versionAsType: ({ typed }) =>
    `\`${typed}\` is an \`apiVersion\`, which belongs in a manifest. This command needs only the resource type.`,
  typeList: ({ meant }) => `Join several resource types with a comma: \`${meant}\`.`,
  misspeltName: ({ kind, typed, meant }) =>
    `There is no ${kind} \`${typed}\`. Did you mean \`${meant}\`?`,
  ownerAsPod: ({ kind, name }) =>
    `\`${name}\` is a ${kind}, not a Pod. Its Pods have longer names, which start with \`${name}-\`.`,
  otherKind: ({ kind, name, found }) =>
    `There is no ${kind} \`${name}\`, but there is a ${found} with that name.`,
  replacedPod: ({ name, kind, owner }) =>
    `The ${kind} \`${owner}\` has no Pod \`${name}\` now. Each new Pod gets a new random name, so use a current one.`,
  noObject: ({ kind, name, namespace }) =>
    `There is no ${kind} \`${name}\`${namespace ? ` in the namespace \`${namespace}\`` : ''}.`,
  otherNamespace: ({ kind, name, searched, found }) =>
    `The command looked only in the namespace \`${searched}\`. ${name ? `The ${kind} \`${name}\` is` : `There are ${kind} objects`} in ${codes(found)}. \`-n\` chooses the namespace${name ? '' : ', and `-A` lists all'}.`,
  otherContext: ({ kind, name, searched, found }) =>
    `The command used the context \`${searched}\`. The ${kind} \`${name}\` is in the cluster of the context \`${found}\`.`,
  noNamespace: ({ name }) =>
    `The namespace \`${name}\` does not exist. Check its name, or create it first.`,
  contextNamespace: ({ name }) =>
    `Your context sets the namespace \`${name}\`, which does not exist. \`kubectl config set-context --current --namespace=…\` changes it.`,
  nameInAllNamespaces: () =>
    '`-A` cannot be combined with a name. Leave out the name, or choose one namespace with `-n`.',

  missingDash: () =>
    "Put `--`, with a space on each side, between kubectl's arguments and the command for the container.",
  quotedCommand: ({ typed }) =>
    `The quotes make \`${typed}\` the name of one program. Leave them out, or pass the text to \`sh -c\`.`,
  kustomizationAsManifest: ({ path }) =>
    `\`${path}\` is a file for Kustomize, not a manifest. Use \`-k\` with its directory instead of \`-f\`.`,
  createPod: () => 'There is no `kubectl create pod`. `kubectl run` creates a Pod.',
  runReplicas: () =>
    '`kubectl run` creates one Pod, and has no `--replicas`. For several, use `kubectl create deployment`.',
  wrongKindForVerb: ({ verb, kind }) =>
    `\`kubectl ${verb}\` works on a workload such as a Deployment, not on a ${kind}.`,
  keyValue: ({ form }) =>
    `This command needs a pair with an equals sign and no spaces: \`${form}\`.`,
  format: ({ form }) => `Use the form \`${form}\`, with your values for the words in capitals.`,
  flagAfterDash: ({ flag }) =>
    `Everything after \`--\` goes to the container, so kubectl ignored \`${flag}\`. Put it before \`--\`. If an object was created, delete it first.`,
  unquotedValue: ({ value }) =>
    `The shell splits \`${value}\` at its spaces, and replaces \`*\` with file names. Put it in quotes.`,
  taintForm: () =>
    'To add a taint, write `KEY=VALUE:EFFECT`. To remove one, put `-` directly after its key.',
  unquotedJson: () =>
    'The shell removes the double quotes that JSON needs. Put the whole JSON in single quotes.',
  removeKey: ({ key }) => `To remove \`${key}\`, put the dash after it: \`${key}-\`.`,
  typeAsName: ({ name, meant }) =>
    `\`kubectl run\` takes no resource type. It created a Pod named \`${name}\`, and passed \`${meant}\` to its container.`,
  forwardedPort: ({ name, ports }) =>
    `In \`LOCAL:REMOTE\`, the second number must be a port of the Service. \`${name}\` has ${codes(ports)}.`,
  alreadyExists: ({ kind, name, namespace, remedy }) =>
    `The ${kind} \`${name}\` already exists${namespace ? ` in the namespace \`${namespace}\`` : ''}, and this command did not change it. ${remedies[remedy]}`,
  overwrite: ({ key }) => `\`${key}\` already has a value. Add \`--overwrite\` to replace it.`,
  drain: ({ flags }) =>
    `The drain stopped, because some Pods need an extra flag. ${flags.map((flag) => drainFlags[flag]).join(' ')}`,
  notStarted: ({ name }) =>
    `A container of the Pod \`${name}\` is not running. The Pod's events show what it waits for.`,
  noMetrics: () =>
    '`kubectl top` needs the add-on metrics-server, which is not installed in this cluster.',
  immutableField: ({ kind, field }) =>
    `An existing ${kind} does not allow this change to \`${field}\`. Keep the old value, or delete the ${kind} and create it again.`,
  immutablePod: () =>
    "Most of a Pod's `spec` cannot be changed once the Pod exists. Delete the Pod and create it again, or change the template of its owner.",
  selectorMismatch: () =>
    'Each label in `spec.selector.matchLabels` must also be in `spec.template.metadata.labels`, with the same value.',
  invalidName: ({ name }) =>
    `\`${name}\` is not a valid name. Use lowercase letters, digits and \`-\`. Start with a letter, and end with a letter or digit.`,
  notBase64: () =>
    'A field that must be base64-encoded, such as `data` or `request`, has plain text or a placeholder.',
  invalidLabel: () =>
    "A label's value may have only letters, digits, `-`, `_` and `.`. It must start and end with a letter or digit.",
  outOfRange: ({ field, value, min, max }) =>
    `\`${field}\` is ${value}, but must be between ${min} and ${max}.`,
  invalidField: ({ kind, name, field }) =>
    `The API server rejected ${kind} \`${name}\`, so this change was not saved. The error names the field \`${field}\`, followed by the reason.`,
  requiredField: ({ field }) => `The required field \`${field}\` is missing or empty.`,
  unknownField: ({ field }) =>
    `There is no field \`${field}\`. Check its spelling and its indentation.`,
  undefinedVolume: ({ name }) =>
    `A container mounts the volume \`${name}\`, but the Pod's \`volumes\` has no valid entry with that name.`,
  requestAboveLimit: ({ resource }) =>
    `A container's \`${resource}\` request must not be higher than its limit.`,
  wrongApiVersion: ({ kind, typed, meant }) =>
    `The kind ${kind} needs \`apiVersion: ${meant}\`, not \`${typed}\`.`,
  unknownKind: ({ kind }) =>
    `This cluster does not know the kind \`${kind}\` in that API group. Either the context names another cluster than you meant, or the CustomResourceDefinition is not installed.`,
  quotaExceeded: ({ quota, resource, wanted, used, hard }) =>
    `The ResourceQuota \`${quota}\` allows \`${resource}: ${hard}\` for the whole namespace, with \`${used}\` in use. This request needs \`${wanted}\` more, so the API server refused it.`,
  quotaNeedsResources: ({ quota, resources }) =>
    `The ResourceQuota \`${quota}\` counts ${codes(resources)}, so every container needs a value: from its \`resources\`, or from a LimitRange's defaults.`,
  outsideLimitRange: ({ isMaximum, resource, kind, bound, found }) =>
    `A LimitRange ${isMaximum ? 'allows at most' : 'requires at least'} \`${resource}: ${bound}\` per ${kind} in this namespace. This one has \`${found}\`.`,
  webhookCallFails: ({ webhook, service }) =>
    `The API server refused the request, because its call to the admission webhook \`${webhook}\` failed. The end of the error says how. The webhook is served by the Pods of the Service \`${service}\`.`,
  podSecurity: ({ namespace, level }) =>
    `The namespace \`${namespace}\` enforces the Pod Security level \`${level}\`, and this Pod does not meet it. Each pair of brackets in the error names a setting to change.`,
  namespaceConflict: ({ inFile, inFlag }) =>
    `The manifest names the namespace \`${inFile}\`, but the command names \`${inFlag}\`. Change one of them.`,

  buildContext: () =>
    'A build needs the directory with the Dockerfile as its last argument. `.` is the current directory.',
  noDockerfile: ({ directory }) =>
    `\`${directory}\` has no file named \`Dockerfile\`. Name the directory that has it.`,
  imageCase: () => "An image's name must be in lower case.",
  notLoggedIn: ({ registry }) =>
    `You are not logged in to the registry \`${registry}\`. Log in, and push again.`,
  pushWithoutAccount: ({ image }) =>
    `\`${image}\` names no registry or account, so it means an official image on Docker Hub. Tag the image with its full name, and push that name.`,
  flagAfterImage: ({ flag }) =>
    `Everything after the image goes to the container. Put \`${flag}\` before the image.`,
  containerExists: ({ name }) =>
    `A container named \`${name}\` already exists; a stopped one keeps its name too. Remove it, or choose another name.`,
  containerRuns: ({ program }) =>
    `A running container cannot be removed. Stop it first with \`${program} stop\`.`,
  portInUse: ({ port }) =>
    `Another container already publishes port ${port}. Stop it, or choose another port before the colon in \`-p\`.`,
  releaseExists: ({ name }) =>
    `The release \`${name}\` already exists. \`helm upgrade\` changes a release.`,
  chartReference: ({ typed }) =>
    `Helm took \`${typed}\` as the chart. Write a chart as \`REPOSITORY/CHART\`, or as the path of its directory. A release's name comes before it.`,
  noChart: ({ name, repository, version }) =>
    `Helm's index of the repository \`${repository}\` has no chart \`${name}\`${version && ` in version \`${version}\`. \`--version\` means the chart's version, not the application's`}.`,
  noRevision: ({ name, revision }) =>
    `The release \`${name}\` has no ${revision === '0' ? 'earlier revision' : `revision ${revision}`}.`,
  notInRelease: ({ kind, name }) =>
    `The chart creates the ${kind} \`${name}\`, but Helm found one that does not belong to this release. Most charts name their objects after the release, so another release name may help.`,
  misspeltValue: ({ typed, meant }) =>
    `The chart's default values have no \`${typed}\`, and Helm does not report unknown keys. Did you mean \`${meant}\`?`,
  droppedValues: ({ keys }) =>
    `This upgrade reset ${codes(keys)} to the chart's defaults. With \`--set\`, Helm keeps the previous revision's values only if you ask, as with \`--reset-then-reuse-values\`.`,
  noRepository: ({ name }) =>
    `Helm knows no repository${name && ` \`${name}\``}. Add ${name ? 'it' : 'one'} first with \`helm repo add\`.`,
};

export const messages = {
  problems,
  atLine: (line: number, path?: string) =>
    path ? `\`${path}\`, line ${line}: ` : `Line ${line} of the manifest: `,
  putAtPrompt: 'Puts this command at the prompt. Press Enter to run it.',
  unfinished: 'The shell waits for more at `>`; Ctrl+C cancels.',
  withheld: 'Kubarium can explain this result.',
  close: 'Close the explanation',
};
