/** The explanation of a failed command, as the page receives it. */
import type { Diagnosis } from '../diagnosis/diagnosis.ts';
import type { YamlCause } from '../yaml/problem.ts';

/** The things that a word of a command line can name, other than API objects. */
export type CommandNoun =
  | 'program'
  | 'subcommand'
  | 'flag'
  | 'type'
  | 'kind'
  | 'field'
  | 'value'
  | 'container'
  | 'image'
  | 'file'
  | 'host'
  | 'context'
  | 'unit'
  | 'release'
  | 'repository';

type Texts<Key extends string> = Readonly<Record<Key, string>>;
type Lists<Key extends string> = Readonly<Record<Key, readonly string[]>>;

/** The values that each problem's text needs, by the problem's name. */
export interface CommandProblems {
  // The line as a whole.
  copiedPrompt: Texts<'prompt'>;
  comment: object;
  quotedLine: object;
  characters: Lists<'typed' | 'meant'> & { readonly hasRun: boolean };
  invisibleCharacter: Texts<'code'>;
  unclosedQuote: Texts<'quote'>;
  unclosedDocument: Texts<'marker'>;
  backslash: object;
  pastedYaml: object;
  placeholder: Texts<'typed'>;
  optionalPart: Texts<'typed'>;

  // Words.
  wrongCase: Texts<'typed' | 'meant'>;
  misspelt: Texts<'typed' | 'meant'> & { readonly noun: CommandNoun };
  unknownWord: Texts<'typed'> & Lists<'known'> & { readonly noun: CommandNoun };
  missingWord: Texts<'word' | 'before'>;
  extraWord: Texts<'typed'>;
  missingSpace: Texts<'meant'>;
  extraSpace: Texts<'meant'>;
  verbFirst: Texts<'verb'>;
  dashes: Texts<'typed' | 'meant'>;
  unknownFlag: Texts<'command' | 'flag'>;
  emptyVariable: Texts<'name'>;
  missingFlag: Texts<'command' | 'flag'>;
  repeatedFlag: Texts<'flag' | 'used' | 'joined'>;
  missingValue: Texts<'flag'>;
  wholeNumber: Texts<'flag' | 'typed'>;
  usage: Texts<'usage'>;

  // Machines and files.
  notInImage: Texts<'program'>;
  runInPod: Texts<'program' | 'example'>;
  runOnLaptop: Texts<'program'> & {
    readonly machine: string | undefined;
    readonly isInside: boolean;
  };
  runOnNode: Texts<'program' | 'example'>;
  afterSsh: Texts<'program' | 'machine' | 'operator'>;
  noKubeconfig: Texts<'machine'> & { readonly hasAdminConfig: boolean };
  noContext: object;
  misnamedKubeconfig: Texts<'path'>;
  rootKubeconfig: object;
  noQuorum: Lists<'machines'>;
  plainHttpPort: object;
  needsRoot: object;
  outsideRepository: object;
  rootDirectory: object;
  localRedirect: Texts<'path'> & { readonly machine: string | undefined };
  rootRedirect: Texts<'path'>;
  kubeadmHasRun: Texts<'machine'>;
  kernelSetting: Texts<'machine' | 'setting'>;
  noRuntime: Texts<'machine'>;
  criDisabled: Texts<'machine'>;
  joinFlag: Texts<'flag'>;
  dataDirectoryInUse: Texts<'path'>;
  etcdCertificates: Lists<'flags'>;
  notExecutable: Texts<'path'>;
  manifestAsCommand: Texts<'path'>;
  sshToPod: Texts<'name'>;
  fileOnNode: Texts<'path'> & Lists<'machines'>;
  fileInPod: Texts<'path' | 'pod'>;
  noFile: Texts<'path'> & { readonly directory: string | undefined };
  fileElsewhere: Texts<'path' | 'found'>;

  // The objects that kubectl names.
  missingType: Texts<'name'> & Lists<'kinds'>;
  typeWithSlash: Texts<'verb' | 'meant'>;
  versionAsType: Texts<'typed'>;
  typeList: Texts<'meant'>;
  misspeltName: Texts<'kind' | 'typed' | 'meant'>;
  ownerAsPod: Texts<'kind' | 'name'>;
  otherKind: Texts<'kind' | 'name' | 'found'>;
  replacedPod: Texts<'name' | 'kind' | 'owner'>;
  noObject: Texts<'kind' | 'name'> & { readonly namespace: string | undefined };
  otherNamespace: Texts<'kind' | 'searched'> &
    Lists<'found'> & { readonly name: string | undefined };
  otherContext: Texts<'kind' | 'name' | 'searched' | 'found'>;
  noNamespace: Texts<'name'>;
  contextNamespace: Texts<'name'>;
  nameInAllNamespaces: object;

  // Requests that kubectl or the API server refuses.
  missingDash: object;
  flagAfterDash: Texts<'flag'>;
  unquotedValue: Texts<'value'>;
  quotedCommand: Texts<'typed'>;
  kustomizationAsManifest: Texts<'path'>;
  createPod: object;
  runReplicas: object;
  wrongKindForVerb: Texts<'verb' | 'kind'>;
  keyValue: Texts<'form'>;
  format: Texts<'form'>;
  taintForm: object;
  unquotedJson: object;
  removeKey: Texts<'key'>;
  typeAsName: Texts<'name' | 'meant'>;
  forwardedPort: Texts<'name'> & Lists<'ports'>;
  alreadyExists: Texts<'kind' | 'name'> & {
    readonly namespace: string | undefined;
    readonly remedy: 'apply' | 'recreate' | 'edit' | 'namespace' | 'none';
  };
  overwrite: Texts<'key'>;
  drain: {
    readonly flags: readonly ('--ignore-daemonsets' | '--delete-emptydir-data' | '--force')[];
  };
  notStarted: Texts<'name'>;
  noMetrics: object;
  immutableField: Texts<'kind' | 'field'>;
  immutablePod: object;
  selectorMismatch: object;
  invalidName: Texts<'name'>;
  invalidLabel: object;
  notBase64: object;
  outOfRange: Texts<'field' | 'value' | 'min' | 'max'>;
  invalidField: Texts<'kind' | 'name' | 'field'>;
  requiredField: Texts<'field'>;
  unknownField: Texts<'field'>;
  undefinedVolume: Texts<'name'>;
  requestAboveLimit: Texts<'resource'>;
  wrongApiVersion: Texts<'kind' | 'typed' | 'meant'>;
  unknownKind: Texts<'kind'>;
  quotaExceeded: Texts<'quota' | 'resource' | 'wanted' | 'used' | 'hard'>;
  quotaNeedsResources: Texts<'quota'> & Lists<'resources'>;
  outsideLimitRange: Texts<'resource' | 'kind' | 'bound' | 'found'> & {
    readonly isMaximum: boolean;
  };
  webhookCallFails: Texts<'webhook' | 'service'>;
  podSecurity: Texts<'namespace' | 'level'>;
  namespaceConflict: Texts<'inFile' | 'inFlag'>;

  // Docker and Helm.
  buildContext: object;
  noDockerfile: Texts<'directory'>;
  imageCase: object;
  notLoggedIn: Texts<'registry'>;
  pushWithoutAccount: Texts<'image'>;
  flagAfterImage: Texts<'flag'>;
  containerExists: Texts<'name'>;
  containerRuns: Texts<'program'>;
  portInUse: Texts<'port'>;
  releaseExists: Texts<'name'>;
  chartReference: Texts<'typed'>;
  noChart: Texts<'name' | 'repository' | 'version'>;
  noRevision: Texts<'name' | 'revision'>;
  notInRelease: Texts<'kind' | 'name'>;
  misspeltValue: Texts<'typed' | 'meant'>;
  droppedValues: Lists<'keys'>;
  noRepository: Texts<'name'>;
}

export type CommandProblem =
  | {
      [Is in keyof CommandProblems]: { readonly is: Is } & CommandProblems[Is];
    }[keyof CommandProblems]
  | { readonly is: 'diagnosis'; readonly diagnosis: Diagnosis }
  /** `path` is undefined for a here-document. */
  | {
      readonly is: 'yaml';
      readonly path: string | undefined;
      readonly line: number;
      readonly cause: YamlCause;
    };

export interface CommandExplanation {
  readonly problems: readonly CommandProblem[];
  /** The line without these problems. */
  readonly corrected?: string | undefined;
  /** A command that helps if there is no corrected line, such as one that lists the names. */
  readonly next?: string | undefined;
  /** Whether the shell waits for the rest of the command, so that Ctrl+C must come first. */
  readonly isUnfinished: boolean;
  /** Whether there is more to say, which would reveal the cluster's state. */
  readonly isWithheld?: boolean;
}
