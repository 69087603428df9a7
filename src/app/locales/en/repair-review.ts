/** The review of a repair. Text in backticks is shown as code. */
type Effect = (subject: string, detail: string) => string;

const effects = {
  probe: (subject, detail) => `${subject} no longer has a ${detail} that tests it.`,
  'memory-limit': (subject) => `${subject} can now use all the memory of its node.`,
  'security-context': (subject, detail) => `${subject} runs with fewer restrictions: ${detail}.`,
  credentials: (subject, detail) => `${subject} handles credentials less safely: ${detail}.`,
  'network-policy': (subject, detail) =>
    `${subject} lost the protection of its NetworkPolicy: ${detail}.`,
  quota: (subject, detail) => `${subject} lost a limit: ${detail}.`,
  'disruption-budget': (subject) => `No PodDisruptionBudget protects ${subject} any more.`,
  'pod-security': (subject, detail) => `${subject} enforces a lower Pod Security level: ${detail}.`,
  traffic: (subject, detail) => `NetworkPolicies allow other traffic for ${subject}: ${detail}.`,
  permissions: (subject, detail) => `${subject} gained permissions: ${detail}.`,
  'lost-permissions': (subject, detail) => `${subject} lost permissions: ${detail}.`,
  program: (subject, detail) => `${subject} no longer runs its original ${detail}.`,
  arguments: (subject) => `${subject} runs its program with other arguments.`,
  storage: (subject, detail) => `${subject} no longer mounts the claim ${detail}.`,
  pinned: (subject, detail) => `${subject} now depends on a fixed ${detail}.`,
  'edited-pod': (subject, detail) =>
    `A Pod of ${subject} differs from its template in ${detail}. A new Pod will not have that change.`,
  'scaled-down': (subject, detail) => `${subject} has fewer Pods: ${detail}.`,
  paused: (subject) => `${subject} is paused or suspended.`,
  cordoned: (subject) => `${subject} is cordoned, so it gets no new Pods.`,
  taint: (subject, detail) => `${subject} lost the taint ${detail}.`,
  unready: (subject) => `${subject} is not fully ready.`,
  deleted: (subject) => `${subject} is missing.`,
  stopped: (subject, detail) => `${detail} is not running on ${subject}.`,
  disabled: (subject, detail) => `${detail} will not start when ${subject} boots.`,
  unreachable: (subject) => `${subject} is off or disconnected.`,
} satisfies Record<string, Effect>;

export const messages = {
  title: 'Review of your work',
  running: 'Testing your work on a copy of the cluster…',
  failed: 'The review could not be finished. Your mark is not affected.',
  again: 'Review again',
  verdicts: {
    unrepaired: 'The repair is not complete.',
    workaround: 'The symptom is gone, but the cause remains.',
    'not-lasting': 'It works at first, but does not last.',
    'side-effects': 'Your work has side effects.',
    different: 'No harm found, but check the differences.',
    clean: 'No side effects found.',
  },
  complete: 'A complete repair.',
  servedWorkaround: 'Visitors are served, but the cause remains.',
  questions: {
    symptom: 'Is the symptom gone?',
    cause: 'Is the cause gone?',
    lasts: 'Does it last?',
    rest: 'What else differs from the healthy cluster?',
  },
  yes: 'Yes',
  no: 'No',
  nothing: 'Nothing',
  untested: 'Not tested',
  lasts: 'Yes, also with new Pods',
  relapses: {
    waiting: 'No longer true after a while: ',
    'new-pods': 'No longer true after the Pods were replaced: ',
    restarts: (subject: string) =>
      `A probe of ${subject} fails, so the kubelet restarts its container.`,
    'no-new-pods': (subject: string) => `New Pods of ${subject} do not become ready.`,
  },
  lostAfter: {
    waiting: 'It was true at the hand-in, but not after a while.',
    'new-pods': 'It was true at the hand-in, but not after the Pods were replaced.',
  },
  violated: 'The task requires: ',
  effects: effects as Readonly<Record<keyof typeof effects, Effect>>,
  inNamespace: (subject: string, namespace: string) => `${subject} in ${namespace}`,
  added: (subject: string) => `Added: ${subject}.`,
  removed: (subject: string) => `Removed: ${subject}.`,
  changed: (subject: string) => `Changed: ${subject}.`,
  values: (subject: string, actual: string, healthy: string) =>
    `${subject}: ${actual}, where our solution has ${healthy}.`,
  unset: 'nothing',
  separator: ', ',
  more: (count: number) => `Show ${count} more`,
};
