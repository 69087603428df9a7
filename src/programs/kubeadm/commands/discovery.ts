/**
 * How a machine that knows nothing comes to trust an API server: it reads cluster-info as anybody
 * may, checks its signature with the token's secret, and the CA in it by its fingerprint.
 * Or it is handed a kubeconfig that names both. Follows cmd/kubeadm/app/discovery.
 */
import { decodeBase64 } from '../../../lib/base64.ts';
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
import { ask, type Call, messageOf, Refusal } from './call.ts';
import type { JoinConfiguration } from './configuration-file.ts';
import { caHash } from './join-command.ts';
import { isToken, Problems } from './validation.ts';

const periodMs = 5_000;
const path = '/api/v1/namespaces/kube-public/configmaps/cluster-info';

/** What a joining machine is told. */
export interface Discovery {
  /** `192.168.56.10:6443`. */
  readonly endpoint: string;
  readonly token: string;
  readonly hashes: readonly string[];
  readonly trustsAnyAuthority: boolean;
  /** A kubeconfig's path or address, in the place of all that. */
  readonly file: string | undefined;
  /** With it the kubelet asks for its certificate; without, as the user of that file. */
  readonly bootstrapToken: string;
}

/** What it finds out. */
export interface DiscoveredCluster {
  readonly server: string;
  /** The CA's certificate. */
  readonly authority: string;
  /** As whom the machine asks, until its kubelet has a certificate. */
  readonly credential?: Credential | undefined;
}

const identity = "couldn't validate the identity of the API Server: ";

/** What flags and file say. @throws Refusal when that is no way to a cluster. */
export function discoveryOf(
  call: Call,
  { discovery: said = {} }: JoinConfiguration = {},
): Discovery {
  const { args } = call.words;
  const isPhase = args[1] === 'phase';
  const typed = isPhase
    ? args.find((word) => word.includes(':'))
    : args[0] === 'join'
      ? args[1]
      : undefined;
  const { bootstrapToken: own } = said;
  const named = call.text('discovery-file') ?? said.file?.kubeConfigPath;
  const token =
    call.text('discovery-token') ?? (named ? undefined : call.text('token')) ?? own?.token ?? '';
  const isByToken = own !== undefined || token !== '';
  // A control plane's later phases take no token: by then it has the administrator's file.
  const isLate = isPhase && !isByToken && call.read(kubeconfigPath('admin')) !== undefined;
  const discovery = {
    endpoint: typed ?? own?.apiServerEndpoint ?? '',
    token,
    hashes: [...call.list('discovery-token-ca-cert-hash'), ...(own?.caCertHashes ?? [])],
    trustsAnyAuthority:
      call.is('discovery-token-unsafe-skip-ca-verification') ||
      own?.unsafeSkipCAVerification === true,
    file: named ?? (isLate ? kubeconfigPath('admin') : undefined),
    bootstrapToken:
      call.text('tls-bootstrap-token') ?? call.text('token') ?? said.tlsBootstrapToken ?? token,
  };
  validate(call, discovery, isByToken);
  return discovery;
}

function validate(call: Call, discovery: Discovery, isByToken: boolean): void {
  const { endpoint, token, hashes, trustsAnyAuthority, file, bootstrapToken } = discovery;
  const problems = new Problems();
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
  problems.refuse();
}

/** @throws Refusal when it cannot trust anybody there, or has nothing to show of itself. */
export function* discover(call: Call, discovery: Discovery): Coroutine<DiscoveredCluster> {
  const { file, bootstrapToken: token } = discovery;
  call.trace({
    event: 'wait',
    for: 'cluster-info',
    dueAt: call.process.site.now + call.timeoutMs('discovery'),
  });
  const found = yield* file === undefined ? byToken(call, discovery) : byFile(call, file);
  if (token !== '') return { ...found, credential: { type: 'token', token } };
  if (found.credential !== undefined) return found;
  throw new Refusal(
    "couldn't find authentication credentials for the TLS bootstrap process. Please use Token discovery, " +
      'a discovery file with embedded authentication credentials or a discovery file without authentication ' +
      'credentials but with the TLSBootstrapToken flag',
  );
}

function clusterIn(call: Call, file: string): DiscoveredCluster {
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
    throw new Refusal(identity + (problem as Error).message);
  }
}

/** The file is believed; the server must have a certificate of the authority in it. */
function* byFile(call: Call, file: string): Coroutine<DiscoveredCluster> {
  if (file.startsWith('https://'))
    throw new Refusal('kubarium: a discovery file is read from the disk only; fetch it with curl');
  const found = clusterIn(call, file);
  const endpoint = found.server.replace('https://', '');
  yield* clusterInfo(call, { ...found, endpoint }, () => undefined);
  call.trace({ event: 'trust', server: endpoint, isPinned: true });
  return found;
}

function* byToken(call: Call, discovery: Discovery): Coroutine<DiscoveredCluster> {
  const { endpoint, hashes } = discovery;
  const wrong = hashes.find((hash) => !/^sha256:[0-9a-f]{64}$/i.test(hash));
  if (wrong !== undefined) {
    throw new Refusal(
      `${identity}invalid discovery token CA certificate hash: ` +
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
    throw new Refusal(
      `${identity}cluster CA found in cluster-info ConfigMap is invalid: ` +
        `none of the public keys "${found}" are pinned`,
    );
  }
  // Who has told of this CA must have a certificate of it.
  yield* signedInfo(call, discovery, authority);
  call.trace({ event: 'trust', server: endpoint, isPinned: !discovery.trustsAnyAuthority });
  return { server: cluster?.server ?? '', authority };
}

/** The kubeconfig in cluster-info, once it is signed with this token. @param authority whom it believes; at first anybody. */
function* signedInfo(
  call: Call,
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
  throw new Refusal(
    `${identity}failed to verify JWS signature of received cluster info object, can't trust this API Server`,
  );
}

type Data = Readonly<Record<string, string>>;

/** Asks for it until it comes, and lacks nothing. */
function* clusterInfo(
  call: Call,
  { endpoint, authority }: { readonly endpoint: string; readonly authority: string | undefined },
  lackOf: (data: Data) => string | undefined,
): Coroutine<Data> {
  const { site } = call.process;
  const server = parseServer(`https://${endpoint}`);
  if (server === undefined) throw new Refusal(`${identity}invalid API server endpoint ${endpoint}`);
  const trust =
    authority === undefined
      ? undefined
      : (verifyOptionsFor(authority, server.ip) ?? publicCaVerifyOptions(server.ip));
  const giveUpAt = site.now + call.timeoutMs('discovery');
  for (;;) {
    const response = yield* ask(
      call,
      { server, trust },
      { method: 'GET', path, query: { timeout: '10s' }, because: ['a machine wants to join'] },
    );
    const data = (response.body as { data?: Data } | null)?.data ?? {};
    const lack =
      response.status === 200
        ? lackOf(data)
        : `failed to request the cluster-info ConfigMap: Get "https://${endpoint}${path}?timeout=10s": ${messageOf(response)}`;
    if (lack === undefined) return data;
    if (site.now >= giveUpAt) throw new Refusal(identity + lack);
    yield* sleep(periodMs);
  }
}
