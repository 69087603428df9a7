/** The functions that define flags, and the flags that several commands share. */
import type { Flag, FlagType, FlagValue } from '../../lib/flag-types.ts';
import type { SettingsDeclaration } from '../../lib/settings.ts';

export interface HelmFlag<T extends FlagType = FlagType> extends Flag {
  readonly type: T;
  /** The name of the value in `--help`, if it is not the type's. */
  readonly valueName?: string;
  /** The advice for a deprecated flag, which `--help` leaves out. */
  readonly deprecated?: string;
  /** Returns the error for an invalid value. */
  readonly check?: (text: string) => string | undefined;
}

export type FlagTable = Readonly<Record<string, HelmFlag>>;

/** The parsed values of a table of flags. `changed` has the names of those that were given. */
export type FlagValues<F extends FlagTable> = {
  readonly [K in keyof F]: FlagValue<F[K]['type']>;
} & { readonly changed: ReadonlySet<string> };

type FlagOptions = Partial<Omit<HelmFlag, 'type' | 'usage'>>;

const flagOfType =
  <T extends FlagType>(type: T, empty: Flag['default']) =>
  (usage: string, options: FlagOptions = {}): HelmFlag<T> => ({
    type,
    default: empty,
    usage,
    ...options,
  });

export const boolFlag = flagOfType('boolean', false);
export const stringFlag = flagOfType('string', '');
export const intFlag = flagOfType('int', 0);
export const durationFlag = flagOfType('duration', '0s');
/** Defines a repeatable flag whose values are also split at commas. */
export const listFlag = flagOfType('list', []);
/** Defines a repeatable flag. */
export const arrayFlag = flagOfType('array', []);

export const globalFlags = {
  'burst-limit': intFlag('client-side default throttling limit', { default: 100 }),
  color: stringFlag('use colored output (never, auto, always)', { default: 'auto' }),
  colour: stringFlag('use colored output (never, auto, always)', { default: 'auto' }),
  'content-cache': stringFlag('path to the directory of downloaded charts'),
  debug: boolFlag('enable verbose output'),
  'kube-apiserver': stringFlag('the address and the port for the Kubernetes API server'),
  'kube-as-group': arrayFlag('group to impersonate for the operation (can specify multiple)'),
  'kube-as-user': stringFlag('username to impersonate for the operation'),
  'kube-ca-file': stringFlag('the certificate authority file for the Kubernetes API server'),
  'kube-context': stringFlag('name of the kubeconfig context to use'),
  'kube-insecure-skip-tls-verify': boolFlag("do not check the API server's certificate"),
  'kube-tls-server-name': stringFlag("server name to check the API server's certificate against"),
  'kube-token': stringFlag('bearer token used for authentication'),
  kubeconfig: stringFlag('path to the kubeconfig file'),
  namespace: stringFlag('namespace scope for this request', { short: 'n' }),
  qps: stringFlag('queries per second to the Kubernetes API', { valueName: 'float32' }),
  'registry-config': stringFlag('path to the registry config file'),
  'repository-cache': stringFlag('path to the directory containing cached repository indexes'),
  'repository-config': stringFlag('path to the file containing repository names and URLs'),
};

export const outputFlag = stringFlag('the output format: table, json or yaml', {
  short: 'o',
  default: 'table',
  valueName: 'format',
  check: (text) => (['table', 'json', 'yaml'].includes(text) ? undefined : 'invalid format type'),
});

/** The flags for connections to a chart repository. */
export const downloadFlags = {
  'ca-file': stringFlag('verify certificates of HTTPS-enabled servers using this CA bundle'),
  'cert-file': stringFlag('identify HTTPS client using this SSL certificate file'),
  'insecure-skip-tls-verify': boolFlag('skip tls certificate checks for the chart download'),
  'key-file': stringFlag('identify HTTPS client using this SSL key file'),
  password: stringFlag('chart repository password'),
  username: stringFlag('chart repository username'),
};

export const verifyFlags = {
  keyring: stringFlag('location of public keys used for verification'),
  'plain-http': boolFlag('use insecure HTTP connections for an OCI registry'),
  verify: boolFlag('verify the package before using it'),
};

/** The flags of every command that takes a chart reference. `locateChart` reads them. */
export const chartPathFlags = {
  ...downloadFlags,
  ...verifyFlags,
  devel: boolFlag("use development versions, too. Equivalent to version '>0.0.0-0'"),
  'pass-credentials': boolFlag('pass credentials to all domains'),
  repo: stringFlag('chart repository url where to locate the requested chart'),
  version: stringFlag('a chart version (1.1.1) or a range (^2.0.0). The default is the latest'),
};

/** The flags of which only some values are simulated, in every command that has them. */
export const restrictedFlags: SettingsDeclaration = {
  program: 'helm',
  kind: 'flag',
  simulated: `bool verify=false prov=false sign=false enable-dns=false
    bool disable-openapi-validation=false
    int burst-limit=100
    text color=auto|never colour=auto|never qps= keyring= cert-file= key-file=
    text wait=watcher|hookOnly|true|false post-renderer= post-renderer-args=`,
  notSimulated: '',
};
