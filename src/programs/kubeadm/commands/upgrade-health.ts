/**
 * The health checks of `kubeadm upgrade plan` and `apply`.
 *
 * Simplified (kubeadm): An upgrade neither checks nor migrates the plugins in the Corefile.
 */
import type { Job, Node } from '../../../api/types.gen.ts';
import { sleep } from '../../../host/index.ts';
import { type ApiRequest, isOk } from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { hasCorrection } from '../../../lib/corrections.ts';
import { formatGoDuration } from '../../../lib/go/duration.ts';
import type { JsonObject } from '../../../lib/json.ts';
import { type ClusterConfiguration, imagesOf } from '../configuration.ts';
import {
  type KubeadmCall,
  errorMessageOf,
  listObjects,
  loadAdminKubeconfig,
  sendRequest,
} from './call.ts';
import { runChecks } from './preflight.ts';
import { manifestPath } from './upgrade-static-pods.ts';

const controlPlaneRole = 'node-role.kubernetes.io/control-plane';
const jobsPath = '/apis/batch/v1/namespaces/kube-system/jobs';

const testJob = (name: string, image: string, lifetimeSeconds: number): JsonObject => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name },
  spec: {
    activeDeadlineSeconds: lifetimeSeconds,
    backoffLimit: 0,
    ttlSecondsAfterFinished: lifetimeSeconds,
    template: {
      spec: {
        containers: [{ name: 'upgrade-health-check', image, args: ['-v'] }],
        restartPolicy: 'Never',
        securityContext: { runAsGroup: 999, runAsNonRoot: true, runAsUser: 999 },
        tolerations: [{ key: controlPlaneRole, effect: 'NoSchedule' }],
      },
    },
  },
});

/** Runs a Job that ends at once. Returns an error message if it does not complete. */
function* runTestJob(call: KubeadmCall, image: string): Coroutine<string | undefined> {
  if ((yield* listObjects<Node>(call, 'nodes')).every(({ spec }) => spec?.unschedulable)) {
    call.warn(
      'health.go:134',
      'The preflight check "CreateJob" was skipped because there are no schedulable Nodes in the cluster.',
    );
    return undefined;
  }
  const seconds = call.has('longerHealthCheck') ? 60 : 15;
  const name = `upgrade-health-check-${Math.floor(call.process.site.clock)}`;
  const subject = `Job "${name}" in the namespace "kube-system"`;
  const config = loadAdminKubeconfig(call);
  const body = testJob(name, image, seconds + 5);
  let request: ApiRequest = { method: 'POST', path: jobsPath, body, because: ['kubeadm upgrade'] };
  let error = '';
  for (let second = 0; second < seconds; second++) {
    const response = yield* sendRequest(call, config, request);
    if (isOk(response)) {
      const { status } = response.body as unknown as Job;
      if (status?.conditions?.some(({ type }) => type === 'Complete')) return undefined;
      request = { method: 'GET', path: `${jobsPath}/${name}` };
    }
    error = isOk(response) ? 'no condition of type Complete' : errorMessageOf(response);
    yield* sleep(1000);
  }
  return request.method === 'POST'
    ? `could not create ${subject}: ${error}`
    : `${subject} did not complete in ${formatGoDuration(seconds * 1000)}: ${error}`;
}

const isReady = ({ status }: Node): boolean =>
  status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True') === true;

export function* checkHealth(call: KubeadmCall, cluster: ClusterConfiguration): Coroutine {
  call.println('[upgrade] Running cluster health checks');
  const runsAll = !call.isDryRun && hasCorrection(call.process.machine, 'upgradeRunsJob');
  // A user who is not root is refused before the Job exists.
  if (runsAll) runChecks(call, []);
  const jobError = runsAll && (yield* runTestJob(call, imagesOf(cluster).pause));
  const notReady = (yield* listObjects<Node>(call, 'nodes', controlPlaneRole))
    .flatMap((node) => (isReady(node) ? [] : node.metadata.name))
    .join(' ');
  const missing = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']
    .map(manifestPath)
    .filter((path) => runsAll && call.read(path) === undefined)
    .join(' ');
  const errors = Object.entries({
    CreateJob: jobError,
    ControlPlaneNodesReady:
      notReady && `there are NotReady control-planes in the cluster: [${notReady}]`,
    StaticPodManifest: missing && `manifest files not found: [${missing}]`,
  });
  runChecks(call, [() => errors.flatMap(([name, text]) => (text ? { name, text } : []))]);
}
