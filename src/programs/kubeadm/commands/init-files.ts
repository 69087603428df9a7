/** The phases of `kubeadm init` that write files: certificates, kubeconfigs, static Pods, the kubelet's. */
import { signerProblem, verifyOptionsFor } from '../../../lib/x509/verify.ts';
import { Inbox, select, sleep } from '../../../host/index.ts';
import { systemdOf } from '../../../host/systemd/index.ts';
import { decodeCertificate, publicKeyOf } from '../../../k8s/client/index.ts';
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
import { controlPlaneManifests, etcdManifest } from '../phases/static-pods.ts';
import { kubeletYaml } from '../phases/upload-config.ts';
import { wrapError, type KubeadmCall, loadKubeconfig, KubeadmError } from './call.ts';
import { type InitContext, privateKey, issueKeyAndValidity } from './init-context.ts';
import { applyPatches } from './patches.ts';
import { hasExternalCa, isExternalCa } from './renewal.ts';
import type { Phase } from './workflow.ts';
import { writeKubeletFiles } from './kubelet-files.ts';

type InitPhase = Phase<InitContext>;

/** The minimum and maximum time that a small server needs to generate a 2048-bit RSA key. */
const minKeyMs = 40;
const maxKeyMs = 400;

function* makeCertificate(context: InitContext, spec: CertificateSpec): Coroutine {
  const { call, cluster, machine } = context;
  const folder = cluster.certificatesDir;
  if (call.read(`${folder}/${spec.file}.crt`) !== undefined) {
    verifyExistingCertificate(context, spec);
    call.println(
      spec.authority === undefined
        ? `[certs] Using existing ${spec.file} certificate authority`
        : `[certs] Using existing ${spec.file} certificate and key on disk`,
    );
    return;
  }
  yield* sleep(call.process.random.between(minKeyMs, maxKeyMs));
  const authority = certificates.find(({ phase }) => phase === spec.authority);
  if (authority && call.read(`${folder}/${authority.file}.crt`) === undefined)
    throw new KubeadmError(
      `couldn't load CA certificate ${authority.phase}: couldn't load ${authority.file} certificate authority from ${folder}`,
    );
  const issued = issueKeyAndValidity(context, authority && `${folder}/${authority.file}.crt`);
  writeAll(call, certificateFiles(cluster, machine, spec, issued));
  call.println(`[certs] Generating "${spec.file}" certificate and key`);
  const served = spec.serves?.(cluster, machine);
  if (served === undefined) return;
  call.println(
    `[certs] ${spec.file} serving cert is signed for DNS names [${served.names.join(' ')}] ` +
      `and IPs [${served.ips.join(' ')}]`,
  );
}

/** Throws if an existing certificate is not signed by this CA. Its names are not checked. */
function verifyExistingCertificate({ call, cluster }: InitContext, spec: CertificateSpec): void {
  const read = (file = '') => call.read(`${cluster.certificatesDir}/${file}.crt`) ?? '';
  const signer = certificates.find(({ phase }) => phase === spec.authority)?.file;
  const [own, trust] = [decodeCertificate(read(spec.file)), verifyOptionsFor(read(signer), '')];
  const problem = own && trust && signerProblem(own, trust);
  if (problem)
    throw new KubeadmError(
      `[certs] certificate ${spec.file} not signed by CA certificate ${signer}: ${problem}`,
    );
}

/** Writes files. Only those that contain no secrets are readable by all. */
function writeAll(call: KubeadmCall, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    call.write(path, text, /\.(crt|pub)$/.test(path) ? 0o644 : 0o600);
  }
}

function makeTokenKey({ call, cluster }: InitContext): void {
  if (call.read(`${cluster.certificatesDir}/sa.key`) !== undefined) {
    call.println('[certs] Using the existing "sa" key');
    return;
  }
  writeAll(call, tokenKeyFiles(cluster, privateKey(call)));
  call.println('[certs] Generating "sa" key and public key');
}

export const certsPhase: InitPhase = {
  name: 'certs',
  run: ({ call, cluster }) =>
    call.println(`[certs] Using certificateDir folder "${cluster.certificatesDir}"`),
  phases: [
    ...certificates.map((spec) => ({
      name: spec.phase,
      run: (context: InitContext) => makeCertificate(context, spec),
    })),
    { name: 'sa', run: makeTokenKey },
  ],
};

/** Returns the directory in which kubeconfigs are written. */
export const kubeconfigFolderOf = (call: KubeadmCall): string =>
  call.stringFlag('kubeconfig-dir') ?? '/etc/kubernetes';

/** Warns if the port of controlPlaneEndpoint differs from the API server's. */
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

/** Keeps an existing kubeconfig. Throws if it belongs to another cluster. */
function keepKubeconfig(
  { call, cluster, machine }: InitContext,
  spec: KubeconfigSpec,
  path: string,
  authority: string,
): void {
  const { url, trust } = loadKubeconfig(call, path);
  const exists = `a kubeconfig file "${path}" exists`;
  const [own, wanted] = [trust?.authorities[0], decodeCertificate(authority)];
  if ((own && publicKeyOf(own)) !== (wanted && publicKeyOf(wanted)))
    throw new KubeadmError(
      `${exists} but does not contain a trusted CA in its current context's cluster. Total CA certificates found: ${trust ? 1 : 0}`,
    );
  const expected = serverOf(cluster, machine, spec);
  if (url !== expected)
    call.warn(
      'kubeconfig.go:325',
      `${exists} already but has an unexpected API Server URL: expected: ${expected}, got: ${url}`,
    );
  call.println(`[kubeconfig] Using existing kubeconfig file: "${path}"`);
}

function makeKubeconfig(context: InitContext, spec: KubeconfigSpec): void {
  const { call, cluster, machine } = context;
  const path = `${kubeconfigFolderOf(call)}/${spec.name}.conf`;
  const authorityPath = `${cluster.certificatesDir}/ca.crt`;
  const problem = call.has('kubeadmRewordedMessages')
    ? "couldn't create a kubeconfig; the CA files couldn't be loaded"
    : 'the CA files do not exist, please run `kubeadm init phase certs ca` to generate it';
  const authority = wrapError(
    `${problem}: failed to load certificate: couldn't load the certificate file ${authorityPath}`,
    () => call.open(authorityPath),
  );
  if (spec.name !== 'kubelet') warnOfPorts(context);
  if (call.read(path) === undefined) {
    const issued = issueKeyAndValidity(context, authorityPath);
    call.write(path, kubeconfigText(cluster, machine, spec, { authority, issued }));
    call.println(`[kubeconfig] Writing "${spec.name}.conf" kubeconfig file`);
  } else if (isExternalCa(call, authorityPath))
    call.println(`[kubeconfig] External CA mode: Using user provided ${spec.name}.conf`);
  else keepKubeconfig(context, spec, path, authority);
}

export const kubeconfigPhase: InitPhase = {
  name: 'kubeconfig',
  run: ({ call }) =>
    call.println(`[kubeconfig] Using kubeconfig folder "${kubeconfigFolderOf(call)}"`),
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
        call.println(`[etcd] Creating static Pod manifest for local etcd in "${manifests}"`);
        if (!call.isDryRun) call.process.files.makeDirectory(folder);
        call.write(
          `${manifests}/etcd.yaml`,
          applyPatches(call, 'etcd', etcdManifest(cluster, machine)),
        );
      },
    },
  ],
};

const component = (phase: string, name: keyof ReturnType<typeof controlPlaneManifests>) => ({
  name: phase,
  run: ({ call, cluster, machine }: InitContext) => {
    call.println(`[control-plane] Creating static Pod manifest for "${name}"`);
    call.write(
      `${manifests}/${name}.yaml`,
      applyPatches(
        call,
        name,
        controlPlaneManifests(cluster, machine, hasExternalCa({ call, cluster }))[name],
      ),
    );
  },
});

export const controlPlanePhase: InitPhase = {
  name: 'control-plane',
  run: ({ call }) => call.println(`[control-plane] Using manifest folder "${manifests}"`),
  phases: [
    component('apiserver', 'kube-apiserver'),
    component('controller-manager', 'kube-controller-manager'),
    component('scheduler', 'kube-scheduler'),
  ],
};

/** Stops the kubelet, and waits until it has exited. */
export function* stopKubelet({ process, isDryRun }: KubeadmCall): Coroutine {
  const systemd = systemdOf(process.machine);
  const service = systemd?.find('kubelet');
  if (isDryRun || systemd === undefined || service === undefined) return;
  const inbox = new Inbox<true>();
  systemd.stop(service, () => inbox.push(true));
  yield* select([inbox]);
}

export function startKubelet({ process, isDryRun }: KubeadmCall): void {
  const systemd = systemdOf(process.machine);
  const service = systemd?.find('kubelet');
  if (isDryRun || service === undefined) return;
  systemd?.reload();
  systemd?.start(service);
}

export const kubeletStartPhase: InitPhase = {
  name: 'kubelet-start',
  *run({ call, cluster }) {
    yield* stopKubelet(call);
    writeKubeletFiles(call, cluster, { yaml: kubeletYaml(cluster) });
    call.println('[kubelet-start] Starting the kubelet');
    startKubelet(call);
  },
};
