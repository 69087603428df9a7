/** Commands that do not reach the API server, or that it cannot serve. */
import { examineComponents } from '../../diagnosis/cluster/control-plane.ts';
import { checkKubeconfig } from '../../diagnosis/cluster/kubeconfig.ts';
import { examineMachines } from '../../diagnosis/cluster/machines.ts';
import { examine } from '../../diagnosis/diagnose.ts';
import type { Diagnosis } from '../../diagnosis/diagnosis.ts';
import type { Examination } from '../../diagnosis/examination.ts';
import { flagOf } from '../arguments.ts';
import { removeWord } from '../command-line.ts';
import { type CommandFinding, errorOf, type Invocation } from '../invocation.ts';
import { scopeOf } from '../kubectl-scope.ts';
import { isOnLaptop } from './machines.ts';

const unreachable =
  /^The connection to the server|^Unable to connect to the server|failed to download openapi|cluster unreachable|must be logged in to the server/m;
const unserved = /^Error from server.*(etcdserver: |\(Timeout\))/m;
const machineIsDown = /^(machinePoweredOff|machineCableCut|minikubeStopped|nodeWasReset)$/;
const componentIsDown = /^component(ManifestMissing|ManifestInvalid|Crashes)$/;

const diagnosed = (diagnosis: Diagnosis | undefined): CommandFinding | undefined =>
  diagnosis && {
    problem: { is: 'diagnosis', diagnosis },
    next: diagnosis.command,
    revealsState: true,
  };

export async function checkConnection(invocation: Invocation): Promise<CommandFinding | undefined> {
  const { world, shell, line, last } = invocation;
  if (!(errorOf(invocation, unreachable) ?? errorOf(invocation, unserved))) return undefined;
  // The shell's kubeconfig does not show where such a command went.
  if (shell.isContainer || flagOf(invocation, 'server') || /kubeconfig/i.test(line))
    return undefined;
  const scope = scopeOf(invocation);
  const examination = examine(world, scope?.clusterName);
  if (last.output.includes('localhost:8080'))
    return (
      diagnosed((await examination.once(examineMachines)).get('minikube')?.problem) ??
      checkMissingContext(invocation)
    );
  if (scope === undefined) return undefined;
  const usesDefaults =
    isOnLaptop(invocation) &&
    scope.context === shell.currentContext &&
    !shell.variables?.includes('KUBECONFIG');
  const ofKubeconfig = (usesDefaults ? checkKubeconfig(examination) : []).find(
    ({ cause, command }) =>
      cause.is.startsWith('clientCertificate')
        ? /logged in|credentials/.test(last.output) && command.split(/[ ']/).includes(scope.context)
        : cause.is !== 'contextNamespaceMissing',
  );
  if (ofKubeconfig !== undefined) return diagnosed(ofKubeconfig);
  return /x509|logged in|credentials|lookup /.test(last.output)
    ? undefined
    : checkControlPlane(last.output, examination);
}

function checkMissingContext({ shell, prefixes, line }: Invocation): CommandFinding | undefined {
  const path = shell.misnamedKubeconfig;
  if (path !== undefined)
    return {
      problem: { is: 'misnamedKubeconfig', path },
      next: `cp ${path} ~/.kube/config`,
      revealsState: true,
    };
  if (shell.currentContext === '')
    return {
      problem: { is: 'noContext' },
      next: 'kubectl config get-contexts',
      revealsState: true,
    };
  const sudo = prefixes.at(-1);
  return sudo?.text === 'sudo'
    ? { problem: { is: 'rootKubeconfig' }, corrected: removeWord(line, sudo) }
    : undefined;
}

/** One broken node of several is the cause only if the command connected to it. */
async function checkControlPlane(
  output: string,
  examination: Examination,
): Promise<CommandFinding | undefined> {
  const machines = [...(await examination.once(examineMachines)).values()];
  const components = await examination.once(examineComponents);
  const servers = machines.map(
    ({
      facts: {
        description: { name, ip, role },
      },
      problem,
    }) => {
      const outageOf = (component: string): Diagnosis | undefined =>
        problem && (role === 'load-balancer' || machineIsDown.test(problem.cause.is))
          ? problem
          : components.find(
              (each) =>
                each.machine === name &&
                each.component === component &&
                componentIsDown.test(each.diagnosis.cause.is),
            )?.diagnosis;
      return { name, ip, role, ofEtcd: outageOf('etcd'), ofApiServer: outageOf('kube-apiserver') };
    },
  );
  const planes = servers.filter(({ role }) => role === 'control-plane');
  const words = output.split(/[\s/:]/);
  const addressed = servers.filter(({ name, ip }) => words.includes(name) || words.includes(ip));
  const outage = [...addressed, ...(planes.length === 1 ? planes : [])].flatMap(
    ({ ofEtcd, ofApiServer }) => ofApiServer ?? ofEtcd ?? [],
  )[0];
  if (outage !== undefined) return diagnosed(outage);
  const down = planes.filter(({ ofEtcd }) => ofEtcd).map(({ name }) => name);
  return down.length > 0 && down.length * 2 >= planes.length
    ? { problem: { is: 'noQuorum', machines: down }, revealsState: true }
    : undefined;
}
