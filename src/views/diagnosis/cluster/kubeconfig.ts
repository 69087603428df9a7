/** Compares the laptop's `~/.kube/config` with the cluster. */
import type { ConfigMap, EndpointSlice } from '../../../api/types.gen.ts';
import { type Machine, normalizePath } from '../../../host/index.ts';
import { isIp } from '../../../host/net/address.ts';
import type { ClientConfig } from '../../../k8s/client/kubeconfig.ts';
import { decodeCertificate, publicKeyOf } from '../../../lib/x509/certificate.ts';
import { expiryProblem, signerProblem, verifyOptionsFor } from '../../../lib/x509/verify.ts';
import { quoteForTrace } from '../../../shell/interpreter/reporting.ts';
import { clientIfValid, parseIfValid } from '../../queries/current-context.ts';
import type { Diagnosis, RuleFinding } from '../diagnosis.ts';
import type { Examination } from '../examination.ts';

const directory = '/home/learner/.kube';
const viewCommand = 'kubectl config view --minify';

/** A context with its resolved settings. */
interface Context extends ClientConfig {
  readonly name: string;
  readonly user: string;
}

export function checkKubeconfig(examination: Examination): Diagnosis[] {
  const laptop = examination.world.machines.get('laptop');
  if (laptop === undefined || examination.cluster.of('Namespace').size === 0) return [];
  const read = (path: string): string | undefined =>
    laptop.files.read(normalizePath(path, directory));
  const config = parseIfValid(read('config') ?? '', read);
  if (config === undefined) return [];
  return [...config.contexts].flatMap(([name, { user }]) => {
    const client = clientIfValid(config, name);
    const finding =
      client &&
      examineContext(
        { ...client, name, user },
        name === config.currentContext,
        laptop,
        examination,
      );
    return finding ? { ...finding, chain: [{ kind: 'machine', name: laptop.name }] } : [];
  });
}

function examineContext(
  context: Context,
  isCurrent: boolean,
  laptop: Machine,
  examination: Examination,
): RuleFinding | undefined {
  const { name, server, namespace, url, trust } = context;
  const { cluster, observer } = examination;
  const role = [...observer.machines.values()].find(
    ({ description }) => description.ip === server.ip,
  )?.description.role;
  // The address may belong to another cluster, or to a proxy on the laptop.
  const mayLeadElsewhere =
    observer.clusterName !== undefined || !isIp(server.ip) || server.ip.startsWith('127.');
  if (role === 'workstation' || (role === undefined && mayLeadElsewhere)) return undefined;
  const { endpoints, ports } =
    cluster.find<EndpointSlice>('EndpointSlice', 'kubernetes', 'default') ?? {};
  const [ip, port] = [endpoints?.[0]?.addresses[0], ports?.[0]?.port];
  if (role !== 'load-balancer' && (role !== 'control-plane' || port !== server.port)) {
    if (!isCurrent || !ip || (ip === server.ip && port === server.port)) return undefined;
    return {
      cause: {
        is: 'contextServerWrong',
        context: name,
        wanted: url,
        found: `https://${ip}:${port}`,
      },
      command: viewCommand,
    };
  }
  const authority = cluster.find<ConfigMap>('ConfigMap', 'kube-root-ca.crt', 'default')?.data?.[
    'ca.crt'
  ];
  const found = decodeCertificate(authority ?? '');
  const key = found && publicKeyOf(found);
  if (key && trust?.authorities.every((one) => publicKeyOf(one) !== key))
    return isCurrent
      ? { cause: { is: 'contextAuthorityWrong', context: name }, command: 'kubectl version' }
      : undefined;
  const finding = key === undefined ? undefined : certificateProblem(context, laptop, examination);
  if (finding || !isCurrent || namespace === 'default' || cluster.find('Namespace', namespace))
    return finding;
  return {
    cause: { is: 'contextNamespaceMissing', context: name, namespace },
    command: viewCommand,
  };
}

function certificateProblem(
  { credential, name, user }: Context,
  { site }: Machine,
  { cluster }: Examination,
): RuleFinding | undefined {
  if (credential?.type !== 'certificate') return undefined;
  const settings = cluster.find<ConfigMap>(
    'ConfigMap',
    'extension-apiserver-authentication',
    'kube-system',
  );
  const trust = verifyOptionsFor(settings?.data?.['client-ca-file'], '');
  const command =
    `${viewCommand} --flatten --context ${quoteForTrace(name)} -o jsonpath='{..client-certificate-data}'` +
    ' | base64 -d | openssl x509 -noout -issuer -enddate';
  if (trust && signerProblem(credential, trust))
    return { cause: { is: 'clientCertificateUntrusted', user }, command };
  return expiryProblem(credential, site)
    ? { cause: { is: 'clientCertificateExpired', user }, command }
    : undefined;
}
