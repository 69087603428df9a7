/** The phases of `kubeadm init` that write files: certificates, kubeconfigs, static Pods, the kubelet's. */
import { signerProblem, verifyOptionsFor } from '../../../lib/x509/verify.ts';
import { Inbox, select, sleep } from '../../../host/index.ts';
import { systemdOf } from '../../../host/systemd.ts';
import { decodeCertificate } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { serverUrlOf } from '../configuration.ts';
import {
  certificateFiles,
  certificates,
  type CertificateSpec,
  tokenKeyFiles,
} from '../phases/certificates.ts';
import {
  kubeconfigs,
  type KubeconfigSpec,
  kubeconfigText,
  serverOf,
} from '../phases/kubeconfigs.ts';
import { kubeletFiles } from '../phases/kubelet-start.ts';
import type { Taint } from '../phases/mark-control-plane.ts';
import { controlPlaneManifests, etcdManifest } from '../phases/static-pods.ts';
import { kubeletYaml } from '../phases/upload-config.ts';
import { about, type Call, configOf, Refusal } from './call.ts';
import { criSocketOf } from './cri-socket.ts';
import { type InitContext, privateKey, sealBy } from './init-context.ts';
import { hostNameOf, nodeNameOf } from './node-name.ts';
import { patched } from './patches.ts';
import { hasExternalCa, isExternal } from './renewal.ts';
import type { Phase } from './workflow.ts';

type InitPhase = Phase<InitContext>;

/** An RSA key of 2048 bits takes a small server so long, at least and at most. */
const leastKeyMs = 40;
const mostKeyMs = 400;

function* makeCertificate(context: InitContext, spec: CertificateSpec): Coroutine {
  const { call, cluster, machine } = context;
  const folder = cluster.certificatesDir;
  if (call.read(`${folder}/${spec.file}.crt`) !== undefined) {
    refuseUnfit(context, spec);
    call.say(
      spec.authority === undefined
        ? `[certs] Using existing ${spec.file} certificate authority`
        : `[certs] Using existing ${spec.file} certificate and key on disk`,
    );
    return;
  }
  yield* sleep(call.process.site.random.between(leastKeyMs, mostKeyMs));
  const authority = certificates.find(({ phase }) => phase === spec.authority);
  if (authority && call.read(`${folder}/${authority.file}.crt`) === undefined)
    throw new Refusal(
      `couldn't load CA certificate ${authority.phase}: couldn't load ${authority.file} certificate authority from ${folder}`,
    );
  const seal = sealBy(context, authority && `${folder}/${authority.file}.crt`);
  writeAll(call, certificateFiles(cluster, machine, spec, seal));
  call.say(`[certs] Generating "${spec.file}" certificate and key`);
  const served = spec.serves?.(cluster, machine);
  if (served === undefined) return;
  call.say(
    `[certs] ${spec.file} serving cert is signed for DNS names [${served.names.join(' ')}] ` +
      `and IPs [${served.ips.join(' ')}]`,
  );
}

/** What lies there from another try must be of this CA; its names are not looked at. */
function refuseUnfit({ call, cluster }: InitContext, spec: CertificateSpec): void {
  const read = (file = '') => call.read(`${cluster.certificatesDir}/${file}.crt`) ?? '';
  const signer = certificates.find(({ phase }) => phase === spec.authority)?.file;
  const [own, trust] = [decodeCertificate(read(spec.file)), verifyOptionsFor(read(signer), '')];
  const problem = own && trust && signerProblem(own, trust);
  if (problem)
    throw new Refusal(
      `[certs] certificate ${spec.file} not signed by CA certificate ${signer}: ${problem}`,
    );
}

/** Certificates and public keys may be read by all. */
function writeAll(call: Call, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    call.write(
      path,
      text,
      /\.(crt|pub|yaml|env)$/.test(path) && !path.includes('/manifests/') ? 0o644 : 0o600,
    );
  }
}

function makeTokenKey({ call, cluster }: InitContext): void {
  if (call.read(`${cluster.certificatesDir}/sa.key`) !== undefined) {
    call.say('[certs] Using the existing "sa" key');
    return;
  }
  writeAll(call, tokenKeyFiles(cluster, privateKey(call)));
  call.say('[certs] Generating "sa" key and public key');
}

export const certsPhase: InitPhase = {
  name: 'certs',
  run: ({ call, cluster }) =>
    call.say(`[certs] Using certificateDir folder "${cluster.certificatesDir}"`),
  phases: [
    ...certificates.map((spec) => ({
      name: spec.phase,
      run: (context: InitContext) => makeCertificate(context, spec),
    })),
    { name: 'sa', run: makeTokenKey },
  ],
};

/** Where kubeconfigs are written. */
export const kubeconfigFolderOf = (call: Call): string =>
  call.text('kubeconfig-dir') ?? '/etc/kubernetes';

/** Said whenever the endpoint is looked at, where its port is not the API server's. */
export function warnOfPorts({
  call,
  cluster,
  machine,
}: Pick<InitContext, 'call' | 'cluster' | 'machine'>): void {
  if (serverUrlOf(cluster, machine).endsWith(`:${machine.bindPort}`)) return;
  call.warn(
    'endpoint.go:56',
    '[endpoint] WARNING: port specified in controlPlaneEndpoint overrides bindPort in the controlplane address',
  );
}

/** One that is there stays, if it is of this cluster. */
function keepKubeconfig(
  { call, cluster, machine }: InitContext,
  spec: KubeconfigSpec,
  path: string,
  authority: string,
): void {
  const { url, trust } = configOf(call, path);
  const exists = `a kubeconfig file "${path}" exists`;
  if (trust?.authorityKey !== verifyOptionsFor(authority, '')?.authorityKey)
    throw new Refusal(
      `${exists} but does not contain a trusted CA in its current context's cluster. Total CA certificates found: ${trust ? 1 : 0}`,
    );
  const expected = serverOf(cluster, machine, spec);
  if (url !== expected)
    call.warn(
      'kubeconfig.go:325',
      `${exists} already but has an unexpected API Server URL: expected: ${expected}, got: ${url}`,
    );
  call.say(`[kubeconfig] Using existing kubeconfig file: "${path}"`);
}

function makeKubeconfig(context: InitContext, spec: KubeconfigSpec): void {
  const { call, cluster, machine } = context;
  const path = `${kubeconfigFolderOf(call)}/${spec.name}.conf`;
  const authorityPath = `${cluster.certificatesDir}/ca.crt`;
  const authority = about(
    'the CA files do not exist, please run `kubeadm init phase certs ca` to generate it: ' +
      `failed to load certificate: couldn't load the certificate file ${authorityPath}`,
    () => call.open(authorityPath),
  );
  if (spec.name !== 'kubelet') warnOfPorts(context);
  if (call.read(path) === undefined) {
    const seal = sealBy(context, authorityPath);
    call.write(path, kubeconfigText(cluster, machine, spec, { authority, seal }));
    call.say(`[kubeconfig] Writing "${spec.name}.conf" kubeconfig file`);
  } else if (isExternal(call, authorityPath))
    call.say(`[kubeconfig] External CA mode: Using user provided ${spec.name}.conf`);
  else keepKubeconfig(context, spec, path, authority);
}

export const kubeconfigPhase: InitPhase = {
  name: 'kubeconfig',
  run: ({ call }) => call.say(`[kubeconfig] Using kubeconfig folder "${kubeconfigFolderOf(call)}"`),
  phases: kubeconfigs.map((spec) => ({
    name: spec.name,
    run: (context: InitContext) => makeKubeconfig(context, spec),
  })),
};

const manifests = '/etc/kubernetes/manifests';

export const etcdPhase: InitPhase = {
  name: 'etcd',
  phases: [
    {
      name: 'local',
      run: ({ call, cluster, machine }) => {
        const folder = cluster.etcd.local.dataDir;
        call.say(`[etcd] Creating static Pod manifest for local etcd in "${manifests}"`);
        if (!call.isDryRun) call.process.files.makeDirectory(folder);
        call.write(`${manifests}/etcd.yaml`, patched(call, 'etcd', etcdManifest(cluster, machine)));
      },
    },
  ],
};

const component = (phase: string, name: keyof ReturnType<typeof controlPlaneManifests>) => ({
  name: phase,
  run: ({ call, cluster, machine }: InitContext) => {
    call.say(`[control-plane] Creating static Pod manifest for "${name}"`);
    call.write(
      `${manifests}/${name}.yaml`,
      patched(
        call,
        name,
        controlPlaneManifests(cluster, machine, hasExternalCa({ call, cluster }))[name],
      ),
    );
  },
});

export const controlPlanePhase: InitPhase = {
  name: 'control-plane',
  run: ({ call }) => call.say(`[control-plane] Using manifest folder "${manifests}"`),
  phases: [
    component('apiserver', 'kube-apiserver'),
    component('controller-manager', 'kube-controller-manager'),
    component('scheduler', 'kube-scheduler'),
  ],
};

/** Ends the kubelet and waits until it is gone. */
export function* stopKubelet({ process, isDryRun }: Call): Coroutine {
  const systemd = systemdOf(process.machine);
  const service = systemd?.find('kubelet');
  if (isDryRun || systemd === undefined || service === undefined) return;
  const inbox = new Inbox<true>();
  systemd.stop(service, () => inbox.push(true));
  yield* select([inbox]);
}

export function startKubelet({ process, isDryRun }: Call): void {
  const systemd = systemdOf(process.machine);
  const service = systemd?.find('kubelet');
  if (isDryRun || service === undefined) return;
  systemd?.reload();
  systemd?.start(service);
}

/** The kubelet's flags and configuration, with all that is said of this machine. */
export function writeKubeletFiles(
  call: Call,
  cluster: InitContext['cluster'],
  { yaml, taints = [] }: { readonly yaml: string; readonly taints?: readonly Taint[] | undefined },
): void {
  const node = nodeNameOf(call);
  const said = taints.map(
    ({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`,
  );
  writeAll(call, {
    ...kubeletFiles(cluster, [
      { name: 'container-runtime-endpoint', value: criSocketOf(call) },
      ...(node === hostNameOf(call) ? [] : [{ name: 'hostname-override', value: node }]),
      ...(said.length === 0 ? [] : [{ name: 'register-with-taints', value: said.join() }]),
      ...(call.settings.nodeRegistration?.kubeletExtraArgs ?? []),
    ]),
    '/var/lib/kubelet/config.yaml': patched(call, 'kubeletconfiguration', yaml),
  });
}

export const kubeletStartPhase: InitPhase = {
  name: 'kubelet-start',
  *run({ call, cluster }) {
    yield* stopKubelet(call);
    call.say(
      '[kubelet-start] Writing kubelet environment file with flags to file ' +
        '"/var/lib/kubelet/kubeadm-flags.env"',
    );
    call.say(
      '[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"',
    );
    writeKubeletFiles(call, cluster, { yaml: kubeletYaml(cluster) });
    call.say('[kubelet-start] Starting the kubelet');
    startKubelet(call);
  },
};
