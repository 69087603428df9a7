/** The texts around a diagnosis. Those of the causes are in the files `causes-*.ts`. */
export const messages = {
  title: 'Diagnosis',
  titleAsHint: 'Hint: diagnosis',
  diagnose: 'Diagnose',
  diagnoseAbout: 'Looks for what is broken in the cluster',
  diagnoseAsHint: 'Diagnose (counts as a hint)',
  mayBeIntended: 'Possibly on purpose, or unrelated:',
  chain: 'From the symptom to the cause',
  onRealCluster: 'To see it on a real cluster:',
  details: 'To see the details:',
  nothingFound:
    'Kubarium finds no fault in the objects that exist now. It does not know every cause.',
  noBrokenLink:
    'Kubarium finds nothing broken on the way to this address now, and does not know why the request failed. Try again.',
  openAddress: (address: string): string => `Open ${address}`,
  unknown: (object: string, message: string): string =>
    `${object} does not work, and Kubarium does not know the cause.${message && ` Kubernetes reports: ${message}`}`,
  others: (count: number): string => `${count} more ${count === 1 ? 'problem' : 'problems'}`,
  standIn:
    'If the name is right, a stand-in can take the place of the image. It runs shell commands and serves a test page, but does not run the application.',
  workaround: 'To continue, you can run:',
  placeholder: 'To continue, create a placeholder with the keys that the Pods need:',
  openCard: {
    calls: 'Correct the calls…',
    startTime: 'Change the start time…',
    memory: 'Set the memory…',
    readiness: 'Change the readiness…',
    sigterm: 'Change what SIGTERM does…',
    requestCpu: 'Change the CPU time…',
    skipped: 'Show what was skipped…',
  },
  hintsUsed: (count: number): string => `You used ${count} ${count === 1 ? 'hint' : 'hints'}.`,
};
