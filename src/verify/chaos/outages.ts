/** Larger outages: control plane components, whole machines, and all machines at once. */
import type { Process } from '../../host/index.ts';
import type { Ms } from '../../kernel/index.ts';
import {
  type ChaosAction,
  type ChaosContext,
  type ChaosStep,
  randomControlPlane,
  controlPlanes,
  machinesOf,
  scriptSteps,
  randomWorker,
} from './actions.ts';

/** The daemons that may be killed. systemd or a kubelet restarts each of them. */
const daemons: ReadonlySet<string> = new Set([
  'containerd',
  'coredns',
  'etcd',
  'flanneld',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-proxy',
  'kube-scheduler',
  'kubelet',
]);

const manifests = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;
const manifestFolder = '/etc/kubernetes/manifests';

const seconds = ({ random }: ChaosContext): number => random.pick([5, 20, 90]);

function killDaemon({ random, view }: ChaosContext): readonly ChaosStep[] {
  const found: (readonly [machine: string, process: Process])[] = [];
  for (const machine of view.machines.values()) {
    if (machine.description.isManaged) continue;
    for (const process of machine.processes.values()) {
      if (daemons.has(process.program.name)) found.push([machine.name, process]);
    }
  }
  if (found.length === 0) return [];
  const [machine, { pid }] = random.pick(found);
  return [{ afterMs: 0, input: { type: 'fault', fault: { do: 'kill-process', machine, pid } } }];
}

/** Powers off every machine but the laptop and a provider's, and powers them on again at different times. */
function blackout({ random, view }: ChaosContext): readonly ChaosStep[] {
  const backMs = random.pick([1_000, 30_000, 400_000]);
  return [...view.machines.values()]
    .filter(
      ({ description, exists }) =>
        exists && description.role !== 'workstation' && !description.isManaged,
    )
    .flatMap(({ name: machine }) => {
      const fault = (what: 'power-off' | 'power-on', afterMs: Ms): ChaosStep => ({
        afterMs,
        input: { type: 'fault', fault: { do: what, machine } },
      });
      return [fault('power-off', 0), fault('power-on', backMs + random.below(20_000))];
    });
}

/** Returns an action that runs a script for a random worker. */
const onWorker =
  (text: (node: string, context: ChaosContext) => string) => (context: ChaosContext) => {
    const node = randomWorker(context);
    return node === undefined ? [] : scriptSteps(context, text(node, context));
  };

export const outageActions: readonly ChaosAction[] = [
  { name: 'kill a daemon', weight: 5, steps: killDaemon },
  { name: 'blackout', weight: 1, steps: blackout },
  { name: 'reboot', weight: 2, steps: onWorker((node) => `ssh ${node} reboot`) },
  {
    name: 'take a manifest away',
    weight: 2,
    steps: (context) => {
      const file = `${context.random.pick(manifests)}.yaml`;
      const there = `${manifestFolder}/${file}`;
      const gone = `mv ${there} /root/; sleep ${seconds(context)}; mv /root/${file} ${there}`;
      const machine = randomControlPlane(context);
      return machine === undefined ? [] : scriptSteps(context, `ssh ${machine} '${gone}'`);
    },
  },
  {
    name: 'delete a Node',
    weight: 1,
    steps: onWorker(
      (node, context) =>
        `kubectl delete node ${node}; sleep ${seconds(context)}; ssh ${node} systemctl restart kubelet`,
    ),
  },
  {
    name: 'delete system Pods',
    weight: 2,
    steps: (context) => {
      const namespace = context.random.pick(['kube-system', 'kube-flannel']);
      return scriptSteps(context, `kubectl delete pods --all -n ${namespace} --wait=false`);
    },
  },
  {
    name: 'remove images',
    weight: 1,
    steps: onWorker((node) => `ssh ${node} crictl rmi --prune`),
  },
];

/**
 * Returns a script that undoes what the scripts above left unfinished when a machine lost power.
 */
export const cleanUpOutages = (context: ChaosContext): readonly ChaosStep[] => {
  const nodes = machinesOf(context, 'worker').join(' ');
  const text = `sleep 30
for node in ${controlPlanes(context).join(' ')}; do ssh $node 'for f in ${manifests.join(' ')}; do
  test -e /root/$f.yaml && mv /root/$f.yaml ${manifestFolder}/
done'; done
until kubectl get nodes; do sleep 5; done
for node in ${nodes}; do
  kubectl get node $node || ssh $node systemctl restart kubelet
done
sleep 20
kubectl taint nodes ${nodes} chaos-
kubectl uncordon ${nodes}
# A Node that was made anew lacks what flannel wrote on the old one, and only a new flanneld does.
kubectl rollout restart daemonset -n kube-flannel
kubectl rollout status daemonset -n kube-flannel --timeout=120s
# It has another range, too, for which the old bridge does not serve: nor do the Pods that are on it.
# And that range may have been another node's, to which a route still leads.
for node in ${nodes}; do
  ssh $node '. /run/flannel/subnet.env
  ip -4 addr show cni0 | grep inet | grep -qv "$FLANNEL_SUBNET" && reboot
  ip route | grep -q "^\${FLANNEL_SUBNET%1/24}0/24 via" && reboot'
done`;
  return scriptSteps(context, text);
};
