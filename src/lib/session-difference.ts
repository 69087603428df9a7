/** The differences that appear when this release replays a session saved by another release. */

/** An area in which an earlier release gave wrong answers (`session/migration/guessed-differences.ts`). */
export type CorrectedTopic =
  | 'iptables'
  | 'ingress'
  | 'listen'
  | 'mirrors'
  | 'keys'
  | 'network'
  | 'containers'
  | 'kubelet'
  | 'node-access'
  | 'cpu'
  | 'cpu-and-swap'
  | 'resize-limits'
  | 'tail'
  | 'crictl'
  | 'date'
  | 'top'
  | 'certificate-dates'
  | 'echo'
  | 'certificate-fields'
  | 'rule-cost'
  | 'modules'
  | 'subnet'
  | 'minikube-size'
  | 'hpa-example'
  | 'calico'
  | 'old-debian'
  | 'daemonset-surge'
  | 'laptop-owners'
  | 'packages'
  | 'time-zones'
  | 'env-file'
  | 'wildcard-names'
  | 'etcd-address'
  | 'text-tools'
  | 'cookies';

/**
 * A Pod or a container that ran then and does not now, or that has restarted only now. `unchecked` is
 * one that fails, where the saved state does not say whether it did then.
 */
export interface WorkloadDifference {
  readonly what: 'stopped' | 'restarted' | 'unchecked';
  readonly object: string;
}

export type SessionDifference =
  | WorkloadDifference
  /** A command that now fails, succeeds, prints something else, or does not end. */
  | { readonly what: 'fails' | 'succeeds' | 'output' | 'unfinished'; readonly command: string }
  /** A typed name that no object has now. */
  | { readonly what: 'unassigned'; readonly word: string }
  /** An object, such as `Deployment default/web`, that is now missing, changed or extra. */
  | { readonly what: 'missing' | 'changed' | 'extra'; readonly object: string }
  /** An object that the replay did not create, and that was restored from the session's record. */
  | { readonly what: 'restored'; readonly object: string }
  /** An object or a file that the replay left different, and that got its recorded content back. */
  | { readonly what: 'reverted'; readonly object: string }
  /** The world is too large now, so it has hollow nodes. `object` is the last of them. */
  | { readonly what: 'hollow'; readonly object: string }
  /** The path of a file whose content differs. */
  | { readonly what: 'file'; readonly object: string }
  /** Files beyond the record's limits, which could be neither compared nor restored. */
  | { readonly what: 'unrecorded'; readonly count: number; readonly largest: string }
  /** The session uses something that is simulated more exactly now. `object` is a Pod that fails. */
  | { readonly what: 'corrected'; readonly topic: CorrectedTopic; readonly object?: string };

/** The sentences that describe differences, in one language. */
export interface DifferenceWords extends Readonly<
  Record<
    Exclude<SessionDifference['what'], 'corrected' | 'unrecorded'>,
    (subject: string) => string
  >
> {
  readonly unrecorded: (count: number, largest: string) => string;
  readonly notReady: (pod: string) => string;
  readonly corrected: Readonly<Record<CorrectedTopic, string>>;
}

/** The English sentences, which the page and the command line share. */
export const englishDifferences: DifferenceWords = {
  fails: (command) => `“${command}” worked then and fails now.`,
  succeeds: (command) => `“${command}” failed then and works now.`,
  output: (command) => `“${command}” prints something else now.`,
  unfinished: (command) => `“${command}” has not finished now, so its work may be missing.`,
  unassigned: (word) => `Nothing is called ${word} any more.`,
  missing: (object) => `${object} is missing.`,
  changed: (object) => `${object} has changed.`,
  extra: (object) => `${object} exists now, but did not then.`,
  stopped: (object) => `${object} ran then, and does not run now.`,
  restarted: (object) => `${object} has restarted now, so it may have lost its files.`,
  unchecked: (object) => `${object} has failed. The session does not say whether it did then too.`,
  restored: (object) =>
    `Your commands no longer create ${object}. It was restored from the session.`,
  reverted: (object) =>
    `Your commands now give ${object} different content. The saved content was restored.`,
  file: (path) => `The file ${path} has different content.`,
  unrecorded: (count, largest) =>
    `The session had no room for a copy of ${count === 1 ? largest : `${count} files, such as ${largest}`}. Your commands ran again, but that content could not be checked.`,
  hollow: (last) =>
    `This cluster is too large to simulate every machine. It now has worker-1, worker-2, and the hollow nodes worker-3 to ${last}, which accept Pods but run no containers.`,
  notReady: (pod) => `${pod} is not ready. `,
  corrected: {
    iptables: 'iptables in a Pod now needs NET_ADMIN, and changes only the rules of that Pod.',
    ingress:
      'ingress-nginx now follows annotations for authentication, redirects, canaries and more.',
    listen: 'A server that listens on 127.0.0.1 is now reachable only from its own Pod.',
    mirrors: 'containerd now uses its registry mirrors and proxy settings.',
    keys: 'A certificate now works only with its own private key.',
    network:
      'The settings of kube-proxy and flannel, and the CNI programs, are now checked and used.',
    containers: 'httpd and the databases now check their permissions and data folders.',
    kubelet:
      'The kubelet now checks and uses more of its settings, and needs its client certificate.',
    'node-access': 'A kubelet’s credentials can now read only its own Node and Pods.',
    cpu: 'A busy loop now uses CPU, and a process that was killed no longer does.',
    'cpu-and-swap':
      'The kubelet’s CPU manager policy, reserved CPUs and LimitedSwap now take effect. After a change of the policy, the kubelet starts only if you delete /var/lib/kubelet/cpu_manager_state.',
    'resize-limits': 'A LimitRange now also checks an in-place resize of a Pod.',
    tail: 'tail -f /dev/null now keeps running; it used to fail.',
    crictl: 'crictl logs now prints a container’s stderr to stderr. Add 2>&1 to save or filter it.',
    date: 'date -d now reads dates that start with a month or a weekday, such as OpenSSL’s.',
    top: 'kubectl top with --containers and --sort-by now keeps a Pod’s containers together.',
    'certificate-dates': 'The dates of the cluster’s certificates no longer vary by a second.',
    echo: 'In Debian and Ubuntu containers, echo in sh now expands backslashes, and has no -e.',
    'certificate-fields':
      'Certificates from openssl now keep their whole subject, issuer and key usages.',
    'rule-cost':
      'A CustomResourceDefinition is now rejected if a validation rule is far too expensive.',
    subnet:
      'The machines’ network is now a /24, so the laptop does not reach MetalLB addresses outside it.',
    modules: 'The kernel modules in /etc/modules are now loaded at boot.',
    'laptop-owners':
      'On the laptop, files that a container or chown gives to another user are now protected.',
    packages: 'In a container, a package that Kubarium lacks no longer stops the installation.',
    'time-zones': 'Programs now read the time zone from /etc/localtime and /usr/share/zoneinfo.',
    'env-file': 'kubectl now drops the carriage returns of an env file from Windows.',
    'wildcard-names':
      'Names under nip.io, localtest.me and similar domains now have their real addresses.',
    'etcd-address': 'The API server can now reach etcd at localhost.',
    'minikube-size': 'minikube’s node now has the size that --cpus and --memory ask for.',
    'hpa-example':
      'The image hpa-example now takes time to respond, so a fast loop causes less load.',
    calico: 'Calico can now be installed. It then connects new Pods, and enforces NetworkPolicies.',
    'old-debian': 'apt-get update now fails in debian:10, whose real repositories are closed.',
    'daemonset-surge':
      'A DaemonSet with maxSurge now keeps an old Pod until its new one is available.',
    'text-tools':
      'sed, awk and jq now read a script from standard input. sed now applies every -f file, and the flag m.',
    cookies: 'The laptop’s browser now keeps cookies, and sends them back.',
  },
};

export type CommandDifference = Extract<SessionDifference, { readonly command: string }>;

/** Returns the sentence that describes a difference. */
export function describeDifference(difference: SessionDifference, words: DifferenceWords): string {
  switch (difference.what) {
    case 'fails':
    case 'succeeds':
    case 'output':
    case 'unfinished':
      return words[difference.what](difference.command);
    case 'unrecorded':
      return words.unrecorded(difference.count, difference.largest);
    case 'unassigned':
      return words.unassigned(difference.word);
    case 'corrected': {
      const { topic, object } = difference;
      return (object === undefined ? '' : words.notReady(object)) + words.corrected[topic];
    }
    default:
      return words[difference.what](difference.object);
  }
}
