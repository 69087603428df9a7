/** English strings for cluster setup and for etcd's elections, in the cluster view and the inspector. */
import type { OverlayMessages } from '../../../scene/overlay/messages.ts';
import type {
  KubeadmWaitTarget,
  KubeadmStep,
  NotReadyReason,
  PackageView,
  SettingView,
} from '../../../worker/protocol.ts';

/** An action and its reason. */
export type StepDescription = readonly [what: string, why: string];

export interface SetupMessages extends OverlayMessages {
  readonly settingReasons: Readonly<Record<SettingView['name'], string>>;
  readonly packageMeanings: Readonly<Record<PackageView['name'], string>>;
  readonly notReadyReasons: Readonly<Record<NotReadyReason['cause'], string>>;
  readonly stepStates: Readonly<Record<KubeadmStep['state'], string>>;
  readonly log: (last: number, committed: number) => string;
  readonly votedFor: (machine: string) => string;
  readonly holdsLease: (component: string) => string;
}

/** Keyed by the names of kubeadm's phases and of the steps of `join`. */
const stepDescriptions: Readonly<Record<string, StepDescription>> = {
  preflight: ['checks the machine', 'it changes nothing if a preflight check fails'],
  certs: ['creates keys and certificates', 'the components authenticate with them'],
  kubeconfig: [
    'writes kubeconfigs',
    'each has the API server’s address and a client’s credentials',
  ],
  etcd: ['writes the manifest of etcd', 'the kubelet can run a static Pod without an API server'],
  'control-plane': [
    'writes the manifests of the control plane',
    'the kubelet runs them as static Pods',
  ],
  'kubelet-start': [
    'configures and starts the kubelet',
    'the kubelet starts all Pods on this node',
  ],
  'wait-control-plane': ['waits for the control plane', 'the remaining phases need the API server'],
  'upload-config': ['stores its configuration in the cluster', 'machines that join read it there'],
  'upload-certs': [
    'uploads the certificates if --upload-certs is set',
    'other control plane nodes need the same ones',
  ],
  'mark-control-plane': ['marks the Node as a control plane', 'its taint keeps ordinary Pods away'],
  'bootstrap-token': ['creates a bootstrap token', 'other machines use it to join the cluster'],
  'kubelet-finalize': [
    'switches the kubelet to its own certificate',
    'the kubelet renews that certificate automatically',
  ],
  addon: ['installs CoreDNS and kube-proxy', 'Services need DNS names and forwarding rules'],
  'show-join-command': [
    'prints the join command',
    'it has the address, the token and the hash of the CA',
  ],
  discovery: [
    'reads cluster-info',
    'the token and the hash of the CA prove that it is the right cluster',
  ],
  'tls-bootstrap': [
    'has the kubelet request a certificate',
    'the bootstrap token allows little else',
  ],
  register: [
    'waits for the kubelet to register its Node',
    'the machine is then part of the cluster',
  ],
  'control-plane-prepare': [
    'prepares certificates and manifests',
    'all control plane nodes share one CA',
  ],
  'check-etcd': ['checks that etcd is healthy', 'adding a member needs a quorum'],
  'etcd-join': ['adds a member to etcd', 'it copies the log first, and votes later'],
  'control-plane-join': ['marks the Node as a control plane', 'its taint keeps ordinary Pods away'],
  'remove-etcd-member': [
    'removes its member of etcd, if it has one',
    'a stopped member would make a quorum harder to reach',
  ],
  'cleanup-node': [
    'stops the kubelet and deletes its files',
    'the machine can then join a cluster again',
  ],
  'upgrade/control-plane': [
    'upgrades the static Pods, if this is a control plane node',
    'it waits for each to be healthy before the next',
  ],
  'upgrade/kubeconfig': [
    'checks the kubeconfigs, if this is a control plane node',
    'they must work with the new version',
  ],
  'upgrade/kubelet-config': [
    'updates the kubelet’s configuration',
    'the kubelet itself is upgraded with its package',
  ],
  'upgrade/bootstrap-token': [
    'updates the permissions of bootstrap tokens',
    'machines must still be able to join',
  ],
  'upgrade/addon': [
    'checks whether to upgrade CoreDNS and kube-proxy',
    'they are upgraded after the last control plane node',
  ],
};

/** Returns what a step of a kubeadm command does, and why. */
export const describeKubeadmStep = (command: string, step: string): StepDescription | undefined =>
  stepDescriptions[`${command}/${step}`] ?? stepDescriptions[step];

/** The things that kubeadm waits for, each with the reason. */
export const waits: Readonly<Record<KubeadmWaitTarget, StepDescription>> = {
  images: ['the images of the control plane', 'containerd pulls them one by one'],
  kubelet: ['a healthy kubelet', 'without it no Pod starts'],
  'control-plane': ['the control plane to answer', 'the kubelet starts it from the manifests'],
  'cluster-info': [
    'cluster-info, signed with its token',
    'only the right cluster knows that token',
  ],
  certificate: ['the kubelet’s certificate', 'the control plane has to approve and sign it'],
  etcd: ['etcd', 'its members must answer, and a new one must have the log'],
};

const count = (n: number, word: string): string => `${n} ${word}${n === 1 ? '' : 's'}`;

export const messages: SetupMessages = {
  containers: (role, count) => {
    if (role === undefined) return ['Containers without a Pod', 'Containers'];
    return [
      `Swarm ${role} · ${count} ${count === 1 ? 'container' : 'containers'}`,
      `Swarm ${role}`,
    ];
  },
  setting: ({ name, isOn }) => {
    if (name === 'br_netfilter') return `${name} ${isOn ? 'loaded' : 'not loaded'}`;
    if (name === 'SELinux') return `${name} ${isOn ? 'enforcing' : 'permissive'}`;
    return `${name} ${isOn ? 'on' : 'off'}`;
  },
  settingReasons: {
    swap: 'by default the kubelet refuses to run with swap',
    ip_forward: 'a node has to forward the packets of its Pods',
    br_netfilter: 'that module lets iptables see the traffic on the Pods’ bridge',
    SELinux: 'in enforcing mode, SELinux blocks containers’ access to the host’s files',
    firewalld: 'the firewall rejects connections to ports that are not open',
  },
  packageStates: {
    absent: 'not installed',
    fetching: 'downloading',
    installed: 'installed',
    running: 'running',
    stopped: 'not running',
    restarting: 'keeps restarting',
    'no-cri': 'CRI is disabled',
  },
  packageMeanings: {
    containerd: 'it runs containers',
    kubelet: 'it runs the Pods of its node',
    kubeadm: 'it creates a cluster or joins a machine to one',
    kubectl: 'it sends your requests to a cluster',
  },
  held: 'held',
  notReady: {
    network: 'no Pod network',
    runtime: 'containerd is down',
    silent: 'no heartbeat',
    other: 'kubelet is not ready',
  },
  notReadyReasons: {
    network: 'no network plugin, such as flannel, has put its configuration into /etc/cni/net.d',
    runtime: 'the kubelet gets no answer from containerd',
    silent: 'the control plane receives no heartbeats from the kubelet',
    other: 'the kubelet reports that it cannot run Pods',
  },
  joinSteps: {
    preflight: 'check the machine',
    discovery: 'trust the cluster',
    'kubelet-start': 'start the kubelet',
    'tls-bootstrap': 'get a certificate',
    register: 'register the Node',
  },
  step: (command, name) => {
    const description = describeKubeadmStep(command, name);
    return description === undefined ? '' : `kubeadm ${description.join(': ')}.`;
  },
  stepStates: { ahead: 'not started', running: 'running', done: 'done', failed: 'failed' },
  waitingFor: (awaited) => `Waiting for ${waits[awaited].join(': ')}.`,
  made: (files, objects) =>
    `Done: ${count(files, 'file')}, ${count(objects, 'object')}. Select a step to see what it created.`,
  interrupted: 'Interrupted.',
  roles: {
    leader: 'leader',
    follower: 'follower',
    'pre-candidate': 'pre-candidate',
    candidate: 'candidate',
    learner: 'learner',
    down: 'down',
  },
  term: (term) => `term ${term}`,
  behind: (entries) => `${entries} behind`,
  quorum: (up, voters, needed) =>
    up < needed
      ? [
          `No quorum: ${up} of ${voters} online, ${needed} needed. Nothing can be written`,
          `No quorum: ${up} of ${voters} online, ${needed} needed`,
          'no quorum',
        ]
      : [`Quorum: ${up} of ${voters} online, ${needed} needed`, `quorum ${up}/${voters}`],
  dotLegend: 'the elected leader',
  noLeader: 'no leader',
  logLegend: [
    'The log: each entry shows its term, and fills once a quorum has it.',
    'Log entries by term; filled: committed.',
  ],
  log: (last, committed) => `log up to entry ${last}, committed up to ${committed}`,
  votedFor: (machine) => `voted for ${machine}`,
  holdsLease: (component) => `this ${component} holds the Lease; the others stand by`,
};
