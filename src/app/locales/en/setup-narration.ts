/** The narration of cluster setup and of etcd's elections, in English. */
import type {
  Activity,
  KubeadmWaitTarget,
  NotReadyReason,
  PackageView,
} from '../../../worker/protocol.ts';
import {
  actor,
  fact,
  activityMachine,
  lacksQuorum,
  isUnconfigured,
  otherMachine,
  packagesOf,
  errorTextOf,
  type SetupSentences,
  settingsOf,
} from '../setup-phrases.ts';
import { describeKubeadmStep, waits, messages as words } from './setup.ts';
import { code, type Phrase, programOf, say } from '../phrases.ts';

const who = (activity: Activity): Phrase =>
  say`${actor(programOf(activity.by).replace('kubelet', 'The kubelet'))} on ${activityMachine(activity)}`;

export const setupSentences: SetupSentences = {
  configured: (activity) => ({
    what: say`${activityMachine(activity)} now has ${settingsOf(activity).map(words.setting).join(', ')}`,
    why: [
      settingsOf(activity)
        .map(({ name }) => words.settingReasons[name])
        .join('; '),
    ],
  }),
  renamed: (activity) => ({
    what: say`${activityMachine(activity)} now has the host name ${code(activity.facts['name'])}`,
    why: ['a node is named after its host name'],
  }),
  downloading: (activity) => ({
    what: say`${activityMachine(activity)} is downloading the package ${code(activity.facts['name'])}`,
    why: [words.packageMeanings[fact<PackageView['name']>(activity, 'name')]],
  }),
  installed: (activity) => ({
    what: say`${activityMachine(activity)} has installed ${packagesOf(activity, ', ')}`,
  }),
  uninstalled: (activity) => ({
    what: say`${activityMachine(activity)} has removed ${packagesOf(activity, ', ')}`,
  }),
  held: (activity) => ({
    what: say`${activityMachine(activity)} holds the version of ${packagesOf(activity, ', ')}`,
    why: ['a system update must not upgrade the cluster'],
  }),
  'crash-looping': (activity) => ({
    what: say`${actor(fact(activity, 'unit'))} on ${activityMachine(activity)} exits, and systemd keeps restarting it`,
    why: [
      isUnconfigured(activity)
        ? 'it has no configuration until kubeadm writes one'
        : errorTextOf(activity),
    ],
  }),

  phase: (activity) => {
    const step = fact(activity, 'step');
    const description = describeKubeadmStep(fact(activity, 'command'), step);
    if (description === undefined)
      return { what: say`${who(activity)} runs the phase ${code(step)}` };
    return { what: say`${who(activity)} ${description[0]}`, why: [description[1]] };
  },
  awaiting: (activity) => {
    const [what, why] = waits[fact<KubeadmWaitTarget>(activity, 'awaited')];
    return { what: say`${who(activity)} waits for ${what}`, why: [why] };
  },
  trusted: (activity) => ({
    what: say`${who(activity)} trusts ${code(activity.facts['server'])}`,
    why: [
      activity.facts['isPinned'] === 1
        ? 'the signature matches the token, and the CA matches the hash'
        : 'the signature matches the token; the CA was not checked',
    ],
  }),
  'static-started': (activity) => ({
    what: say`${who(activity)} started ${code(activity.facts['name'])}`,
    why: ['its manifest is in /etc/kubernetes/manifests'],
  }),
  'csr-made': (activity) => ({
    what: say`${who(activity)} requested a certificate with ${code(activity.facts['name'])}`,
    why: ['so far it has only the bootstrap token'],
  }),
  'csr-approved': (activity) => ({
    what: say`${actor(programOf(activity.by))} approved ${code(activity.facts['name'])}`,
    why: ['a machine with a valid bootstrap token may join'],
  }),
  'csr-signed': (activity) => ({
    what: say`${actor(programOf(activity.by))} signed the certificate of ${activityMachine(activity)}`,
    why: ['its kubelet now has its own identity'],
  }),
  registered: (activity) => {
    const what = say`${who(activity)} registered its Node`;
    const cause = fact<NotReadyReason['cause'] | ''>(activity, 'cause');
    return cause === ''
      ? { what }
      : { what: say`${what}, NotReady`, why: [words.notReadyReasons[cause]] };
  },
  unfit: (activity) => ({
    what: say`${who(activity)} reported its Node NotReady`,
    why: [words.notReadyReasons[fact<NotReadyReason['cause']>(activity, 'cause')]],
  }),
  'kubeadm-done': (activity) => ({
    what: say`${who(activity)} finished ${code(activity.facts['command'])}`,
  }),
  'kubeadm-failed': (activity) => ({
    what: say`${who(activity)} stopped at ${code(activity.facts['step'])}`,
    why: [fact(activity, 'problem') === '' ? 'it was interrupted' : errorTextOf(activity)],
  }),

  'pre-voting': (activity) => ({
    what: say`${who(activity)} asks whether the others would elect it`,
    why: lacksQuorum(activity)
      ? say`it needs ${fact(activity, 'quorum')} of ${fact(activity, 'voters')} votes and can get only ${fact(activity, 'reachable')}, so it can store nothing`
      : ['it receives no heartbeats from a leader'],
  }),
  campaigning: (activity) => ({
    what: say`${who(activity)} starts an election for term ${fact(activity, 'term')}`,
    why: say`it votes for itself, and needs ${fact(activity, 'quorum')} of ${fact(activity, 'voters')} votes`,
  }),
  voted: (activity) => ({
    what: say`${who(activity)} votes for ${otherMachine(activity)}`,
    why: ['that member asked first in this term, and its log is up to date'],
  }),
  elected: (activity) => ({
    what: say`${who(activity)} is the leader of term ${fact(activity, 'term')}`,
    why: ['a quorum has voted for it; every write now goes through it'],
  }),
  following: (activity) => ({
    what: say`${who(activity)} follows ${otherMachine(activity)}`,
    why: say`it has heard from the leader of term ${fact(activity, 'term')}`,
  }),
  'stepped-down': (activity) => ({
    what: say`${who(activity)} is no longer the leader`,
    why: say`to lead it must hear from ${fact(activity, 'quorum')} of ${fact(activity, 'voters')} members, itself included`,
  }),
  'learner-added': (activity) => ({
    what: say`${actor(programOf(activity.by))} added ${otherMachine(activity)} as a learner`,
    why: ['it copies the log, and has no vote yet'],
  }),
  'voter-added': (activity) => ({
    what: say`${actor(programOf(activity.by))} promoted ${otherMachine(activity)} to a voting member`,
    why: say`the quorum is now ${fact(activity, 'quorum')} of ${fact(activity, 'voters')}`,
  }),
  'member-removed': (activity) => ({
    what: say`${actor(programOf(activity.by))} removed the member ${otherMachine(activity)}`,
    why: say`the quorum is now ${fact(activity, 'quorum')} of ${fact(activity, 'voters')}`,
  }),
  stranded: (activity) => ({
    what: say`${who(activity)} exited`,
    why: ['it cannot work while its etcd has no leader'],
  }),
  'took-over': (activity) => ({
    what: say`${who(activity)} takes over`,
    why: ['it acquired the Lease, and only the holder of the Lease is active'],
  }),
};
