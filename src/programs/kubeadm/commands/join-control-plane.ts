/**
 * The extra steps of `kubeadm join --control-plane`. Most are phases of `init`, using the cluster's
 * existing CAs. Follows cmd/kubeadm/app/cmd/phases/join.
 */
import type { Coroutine } from '../../../kernel/index.ts';
import { certificates } from '../phases/certificates.ts';
import { KubeadmError, aggregateErrors } from './call.ts';
import { downloadCertificates } from './certificates-secret.ts';
import type { InitContext } from './init-context.ts';
import { certsPhase, controlPlanePhase, kubeconfigPhase } from './init-files.ts';
import { controlPlaneChecks, runChecks, pullControlPlane } from './preflight.ts';
import type { Phase } from './workflow.ts';

/** Returns kubeadm's error for each shared certificate or key that is missing. */
function missingShared({ call, cluster }: InitContext): string[] {
  const owners = {
    ca: 'CA',
    sa: 'service account',
    'front-proxy-ca': 'front-proxy CA',
    'etcd/ca': 'etcd CA',
  };
  return Object.entries(owners).flatMap(([file, owner]) => {
    const path = (file === 'sa' ? ['key'] : ['crt', 'key'])
      .map((ending) => `${cluster.certificatesDir}/${file}.${ending}`)
      .find((each) => call.read(each) === undefined);
    if (path === undefined) return [];
    const [what, kind] = path.endsWith('.key')
      ? ['key', 'private key']
      : ['certificate', 'certificate'];
    const cause = `open ${path}: no such file or directory`;
    return `failure loading ${what} for ${owner}: couldn't load the ${kind} file ${path}: ${cause}`;
  });
}

function joinProblem(context: InitContext): string | undefined {
  if (context.cluster.controlPlaneEndpoint === undefined) {
    return "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address";
  }
  const missing = context.certificateKey === undefined ? missingShared(context) : [];
  return aggregateErrors(missing) || undefined;
}

/** The second half of preflight, once the cluster's configuration is known. */
export function* checkControlPlane(context: InitContext): Coroutine {
  const { call, cluster, machine } = context;
  const problem = joinProblem(context);
  if (problem !== undefined) {
    throw new KubeadmError(`
One or more conditions for hosting a new control plane instance is not satisfied.

${problem}

Another control plane node needs:
* a controlPlaneEndpoint in the cluster's configuration;
* the certificates that all control plane nodes share.

`);
  }
  call.println(
    '[preflight] Running pre-flight checks before initializing the new control plane instance',
  );
  runChecks(call, controlPlaneChecks(cluster, machine, false));
  yield* pullControlPlane(call, cluster);
}

/** Runs a phase of `init` with the named subphases. */
function* runParts(
  phase: Phase<InitContext>,
  context: InitContext,
  names: readonly string[],
): Coroutine {
  const parts = phase.phases?.filter(({ name }) => names.includes(name)) ?? [];
  for (const { run } of [phase, ...parts]) yield* run?.(context) ?? [];
}

/** The phase `control-plane-prepare`. */
export const preparePhase = (): Phase<InitContext> => ({
  name: 'control-plane-prepare',
  phases: [
    { name: 'download-certs', run: downloadCertificates },
    {
      name: 'certs',
      *run(context) {
        const { call, cluster } = context;
        const signed = certificates.flatMap(({ authority, phase }) => (authority ? phase : []));
        yield* runParts(certsPhase, context, signed);
        call.println(
          `[certs] Valid certificates and keys now exist in "${cluster.certificatesDir}"`,
        );
        call.println('[certs] Using the existing "sa" key');
      },
    },
    {
      name: 'kubeconfig',
      *run(context) {
        context.call.println('[kubeconfig] Generating kubeconfig files');
        yield* runParts(kubeconfigPhase, context, ['admin', 'controller-manager', 'scheduler']);
      },
    },
    {
      name: 'control-plane',
      run: (context) =>
        runParts(controlPlanePhase, context, ['apiserver', 'controller-manager', 'scheduler']),
    },
  ],
});

/** The final message. */
export const joinedAsControlPlane = `
This node has joined the cluster and a new control plane instance was created:

* The kubelet requested a client certificate, and the request was approved.
* The kubelet now connects to the API server with that certificate.
* The node has the control plane's label and taint.
* The node runs an API server, a controller manager and a scheduler.
* The node runs a new member of the etcd cluster.

kubectl needs a kubeconfig. As a regular user, copy the administrator's:

	mkdir -p $HOME/.kube
	sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
	sudo chown $(id -u):$(id -g) $HOME/.kube/config

Run 'kubectl get nodes' to see this node join the cluster.

`;
