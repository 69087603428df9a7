/** The functions that define flags, and the flags that several commands share. */
import type { Flag, FlagType, FlagValue } from '../../lib/flags/flag-types.ts';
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
  'burst-limit': intFlag('how many requests Helm may send in one burst', { default: 100 }),
  color: stringFlag('when to use colors: never, auto or always', { default: 'auto' }),
  colour: stringFlag('when to use colors: never, auto or always', { default: 'auto' }),
  'content-cache': stringFlag('where Helm keeps downloaded charts'),
  debug: boolFlag('enable verbose output'),
  'kube-apiserver': stringFlag("the API server's URL"),
  'kube-as-group': arrayFlag('act as a member of this group; repeat it for more'),
  'kube-as-user': stringFlag('act as this user'),
  'kube-ca-file': stringFlag('the CA certificate that verifies the API server'),
  'kube-context': stringFlag('use this context instead of the current one'),
  'kube-insecure-skip-tls-verify': boolFlag("do not check the API server's certificate"),
  'kube-tls-server-name': stringFlag("server name to check the API server's certificate against"),
  'kube-token': stringFlag('identify yourself with this token'),
  kubeconfig: stringFlag('read this file instead of $KUBECONFIG or ~/.kube/config'),
  namespace: stringFlag("use this namespace instead of the context's", { short: 'n' }),
  qps: stringFlag('queries per second to the Kubernetes API', { valueName: 'float32' }),
  'registry-config': stringFlag('where Helm keeps your registry logins'),
  'repository-cache': stringFlag("where Helm keeps the repositories' indexes"),
  'repository-config': stringFlag('where Helm keeps your list of repositories'),
};

export const outputFlag = stringFlag('the output format: table, json or yaml', {
  short: 'o',
  default: 'table',
  valueName: 'format',
  check: (text) => (['table', 'json', 'yaml'].includes(text) ? undefined : 'invalid format type'),
});

/** The flags for connections to a chart repository. */
export const downloadFlags = {
  'ca-file': stringFlag('the CA certificate that verifies the repository'),
  'cert-file': stringFlag('the certificate that identifies you to the repository'),
  'insecure-skip-tls-verify': boolFlag('accept any certificate from the repository'),
  'key-file': stringFlag('the private key of --cert-file'),
  password: stringFlag('chart repository password'),
  username: stringFlag('chart repository username'),
};

export const verifyFlags = {
  keyring: stringFlag('the file of keys that check signatures'),
  'plain-http': boolFlag('reach an OCI registry without TLS'),
  verify: boolFlag('refuse a chart without a valid signature'),
};

/** The flags of every command that takes a chart reference. `locateChart` reads them. */
export const chartPathFlags = {
  ...downloadFlags,
  ...verifyFlags,
  devel: boolFlag('include pre-releases, such as 2.0.0-rc.1'),
  'pass-credentials': boolFlag('also send the login to other hosts that the index names'),
  repo: stringFlag("take the chart from this URL, without 'helm repo add'"),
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
