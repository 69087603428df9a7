/**
 * Discovery: how a joining machine comes to trust an API server. It reads cluster-info anonymously,
 * checks its signature with the token's secret, and checks the CA in it against a hash.
 * Alternatively a kubeconfig names the server and the CA. Follows cmd/kubeadm/app/discovery.
 */
import { decodeBase64 } from '../../../lib/formats/base64.ts';
import { publicCaVerifyOptions } from '../../../lib/x509/verify.ts';
import { sleep } from '../../../host/index.ts';
import {
  type Credential,
  parseKubeconfig,
  parseServer,
  verifyOptionsFor,
} from '../../../k8s/client/index.ts';
import { detachedSignature } from '../../../k8s/controllers/bootstrap/jws.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { kubeconfigPath } from '../phases/kubeconfigs.ts';
import { sendRequest, type KubeadmCall, errorMessageOf, KubeadmError } from './call.ts';
import type { JoinConfiguration } from './configuration-file.ts';
import { caHash } from './join-command.ts';
import { isToken, ErrorList } from './validation.ts';

const periodMs = 5_000;
const path = '/api/v1/namespaces/kube-public/configmaps/cluster-info';

/** The discovery options of a joining machine. */
export interface Discovery {
  /** `192.168.56.10:6443`. */
  readonly endpoint: string;
  readonly token: string;
  readonly hashes: readonly string[];
  readonly trustsAnyAuthority: boolean;
  /** The path or URL of a kubeconfig, used instead of the fields above. */
  readonly file: string | undefined;
  /**
   * The token with which the kubelet requests its certificate. If empty, it uses the file's user.
   */
  readonly bootstrapToken: string;
}

/** The result of discovery. */
export interface DiscoveredCluster {
  readonly server: string;
  /** The CA's certificate. */
  readonly authority: string;
  /** The credential that the machine uses until its kubelet has a certificate. */
  readonly credential?: Credential | undefined;
}

const identityError = "couldn't validate the identity of the API Server: ";

/** Returns the discovery options from the flags and the file. Throws if they are invalid. */
export function discoveryOf(
  call: KubeadmCall,
  { discovery: configured = {} }: JoinConfiguration = {},
): Discovery {
  const { args } = call.words;
  const isPhase = args[1] === 'phase';
  const typed = isPhase
    ? args.find((word) => word.includes(':'))
    : args[0] === 'join'
      ? args[1]
      : undefined;
  const { bootstrapToken: own } = configured;
  const named = call.stringFlag('discovery-file') ?? configured.file?.kubeConfigPath;
  const token =
    call.stringFlag('discovery-token') ??
    (named ? undefined : call.stringFlag('token')) ??
    own?.token ??
    '';
  const isByToken = own !== undefined || token !== '';
  // A control plane's later phases take no token, because it has admin.conf by then.
  const isLate = isPhase && !isByToken && call.read(kubeconfigPath('admin')) !== undefined;
  const discovery = {
    endpoint: typed ?? own?.apiServerEndpoint ?? '',
    token,
    hashes: [...call.listFlag('discovery-token-ca-cert-hash'), ...(own?.caCertHashes ?? [])],
    trustsAnyAuthority:
      call.boolFlag('discovery-token-unsafe-skip-ca-verification') ||
      own?.unsafeSkipCAVerification === true,
    file: named ?? (isLate ? kubeconfigPath('admin') : undefined),
    bootstrapToken:
      call.stringFlag('tls-bootstrap-token') ??
      call.stringFlag('token') ??
      configured.tlsBootstrapToken ??
      token,
  };
  validate(call, discovery, isByToken);
  return discovery;
}

function validate(call: KubeadmCall, discovery: Discovery, isByToken: boolean): void {
  const { endpoint, token, hashes, trustsAnyAuthority, file, bootstrapToken } = discovery;
  const problems = new ErrorList();
  const checkToken = (field: string, text: string) =>
    problems.invalid(field, text, !isToken(text) && 'the bootstrap token is invalid');
  if (isByToken === (file !== undefined))
    problems.invalid(
      'discovery',
      '',
      isByToken
        ? 'bootstrapToken and file cannot both be set'
        : 'bootstrapToken or file must be set',
    );
  if (isByToken) {
    const field = 'discovery.bootstrapToken';
    if (endpoint === '')
      problems.all.push(`${field}: Required value: APIServerEndpoint is not set`);
    problems.invalid(
      `${field}.caCertHashes`,
      '',
      hashes.length === 0 &&
        !trustsAnyAuthority &&
        'using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in ' +
          'your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
    );
    checkToken(`${field}.token`, token);
    const parts = endpoint.split(':').length;
    problems.invalid(
      `${field}.apiServerEndpoint`,
      endpoint,
      parts !== 2 &&
        `${endpoint && `address ${endpoint}: `}${parts < 2 ? 'missing port' : 'too many colons'} in address`,
    );
  }
  if (file !== undefined && !file.startsWith('https://')) {
    problems.invalid(
      'discovery.file.kubeConfigPath',
      file,
      file.includes('://')
        ? 'if a URL is used, the scheme must be https'
        : call.read(file) === undefined && 'not a valid HTTPS URL or a file on disk',
    );
  }
  if (isByToken || bootstrapToken) checkToken('discovery.tlsBootstrapToken', bootstrapToken);
  problems.throwIfAny();
}

/** Discovers the cluster. Throws if the server cannot be trusted, or there are no credentials. */
export function* discover(call: KubeadmCall, discovery: Discovery): Coroutine<DiscoveredCluster> {
  const { file, bootstrapToken: token } = discovery;
  call.trace({
    event: 'wait',
    for: 'cluster-info',
    dueAt: call.process.site.now + call.timeoutMs('discovery'),
  });
  const found = yield* file === undefined ? byToken(call, discovery) : byFile(call, file);
  if (token !== '') return { ...found, credential: { type: 'token', token } };
  if (found.credential !== undefined) return found;
  throw new KubeadmError(
    "couldn't find authentication credentials for the TLS bootstrap process. Pass --token " +
      'or --tls-bootstrap-token, or put credentials into the discovery file',
  );
}

function clusterIn(call: KubeadmCall, file: string): DiscoveredCluster {
  try {
    const config = parseKubeconfig(call.open(file), (other) => call.read(other));
    const context = config.contexts.get(config.currentContext);
    const cluster = config.clusters.get(context?.cluster ?? '');
    if (cluster === undefined)
      throw new Error('the provided kubeconfig file must have at least one Cluster defined');
    return {
      server: cluster.server,
      authority: decodeBase64(cluster.certificateAuthorityData ?? '') ?? '',
      credential: config.users.get(context?.user ?? '')?.credential,
    };
  } catch (problem) {
    throw new KubeadmError(identityError + (problem as Error).message);
  }
}

/** Trusts the file, and checks that the server's certificate is signed by its CA. */
function* byFile(call: KubeadmCall, file: string): Coroutine<DiscoveredCluster> {
  if (file.startsWith('https://'))
    throw new KubeadmError(
      'kubarium: a discovery file is read from the disk only; fetch it with curl',
    );
  const found = clusterIn(call, file);
  const endpoint = found.server.replace('https://', '');
  yield* clusterInfo(call, { ...found, endpoint }, () => undefined);
  call.trace({ event: 'trust', server: endpoint, isPinned: true });
  return found;
}

function* byToken(call: KubeadmCall, discovery: Discovery): Coroutine<DiscoveredCluster> {
  const { endpoint, hashes } = discovery;
  const wrong = hashes.find((hash) => !/^sha256:[0-9a-f]{64}$/i.test(hash));
  if (wrong !== undefined) {
    throw new KubeadmError(
      `${identityError}invalid discovery token CA certificate hash: ` +
        (/^sha256:/i.test(wrong)
          ? `expected a 32 byte SHA-256 hash, found ${Math.floor((wrong.length - 7) / 2)} bytes`
          : `invalid public key hash, expected "format:value"`),
    );
  }
  const text = yield* signedInfo(call, discovery);
  const [cluster] = parseKubeconfig(text).clusters.values();
  const authority = decodeBase64(cluster?.certificateAuthorityData ?? '') ?? '';
  const found = caHash(authority);
  if (!discovery.trustsAnyAuthority && !hashes.some((hash) => hash.toLowerCase() === found)) {
    throw new KubeadmError(
      `${identityError}cluster CA found in cluster-info ConfigMap is invalid: ` +
        `none of the public keys "${found}" are pinned`,
    );
  }
  // Read it again over TLS that is verified with this CA.
  yield* signedInfo(call, discovery, authority);
  call.trace({ event: 'trust', server: endpoint, isPinned: !discovery.trustsAnyAuthority });
  return { server: cluster?.server ?? '', authority };
}

/**
 * Returns the kubeconfig in cluster-info, once it is signed with this token.
 * @param authority the CA to verify the server with. Without it, any server is accepted.
 */
function* signedInfo(
  call: KubeadmCall,
  { endpoint, token }: Discovery,
  authority?: string,
): Coroutine<string> {
  const [id = '', secret = ''] = token.split('.');
  const key = `jws-kubeconfig-${id}`;
  const data = yield* clusterInfo(call, { endpoint, authority }, (found) =>
    key in found
      ? undefined
      : `could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`,
  );
  const { kubeconfig = '' } = data;
  if (data[key] === detachedSignature(kubeconfig, id, secret)) return kubeconfig;
  throw new KubeadmError(
    `${identityError}failed to verify JWS signature of received cluster info object, can't trust this API Server`,
  );
}

type Data = Readonly<Record<string, string>>;

/** Fetches cluster-info, and retries until `findProblem` finds nothing missing. */
function* clusterInfo(
  call: KubeadmCall,
  { endpoint, authority }: { readonly endpoint: string; readonly authority: string | undefined },
  findProblem: (data: Data) => string | undefined,
): Coroutine<Data> {
  const { site } = call.process;
  const server = parseServer(`https://${endpoint}`);
  if (server === undefined)
    throw new KubeadmError(`${identityError}invalid API server endpoint ${endpoint}`);
  const trust =
    authority === undefined
      ? undefined
      : (verifyOptionsFor(authority, server.ip) ?? publicCaVerifyOptions(server.ip));
  const giveUpAt = site.now + call.timeoutMs('discovery');
  for (;;) {
    const response = yield* sendRequest(
      call,
      { server, trust },
      { method: 'GET', path, query: { timeout: '10s' }, because: ['a machine wants to join'] },
    );
    const data = (response.body as { data?: Data } | null)?.data ?? {};
    const problem =
      response.status === 200
        ? findProblem(data)
        : `failed to request the cluster-info ConfigMap: Get "https://${endpoint}${path}?timeout=10s": ${errorMessageOf(response)}`;
    if (problem === undefined) return data;
    if (site.now >= giveUpAt) throw new KubeadmError(identityError + problem);
    yield* sleep(periodMs);
  }
}
