/**
 * Folds kubeadm's records into a list of steps. The steps are its phases; `join` gets extra ones,
 * because in `kubelet-start` kubeadm only waits while three separate things happen.
 */
import type { KubeadmRecord } from '../../../trace/setup-records.ts';
import type { KubeadmRun, KubeadmStep } from '../../views.ts';

type OutputKind = 'files' | 'objects' | 'images';

const newStep = (name: string): KubeadmStep => ({
  name,
  state: 'ahead',
  files: [],
  objects: [],
  images: [],
});

function stepsOf(command: string, phases: readonly string[]): readonly string[] {
  if (command !== 'join') return phases;
  const bootstrap = ['tls-bootstrap', 'register'];
  return phases.flatMap((phase) => {
    if (phase === 'preflight') return [phase, 'discovery'];
    if (phase === 'kubelet-wait-bootstrap') return bootstrap;
    const waitsItself = phase === 'kubelet-start' && !phases.includes('kubelet-wait-bootstrap');
    return waitsItself ? [phase, ...bootstrap] : [phase];
  });
}

const changeStep = (
  run: KubeadmRun,
  name: string,
  change: (step: KubeadmStep) => Partial<KubeadmStep>,
): KubeadmRun => ({
  ...run,
  steps: run.steps.map((step) => (step.name === name ? { ...step, ...change(step) } : step)),
});

/** Returns the state of a step, or undefined if the run has no such step. */
export const stepStateOf = (run: KubeadmRun | undefined, name: string) =>
  run?.steps.find((step) => step.name === name)?.state;

/** Ends a step if it is running. */
export const finishStep = (run: KubeadmRun, name: string, state: KubeadmStep['state'] = 'done') =>
  stepStateOf(run, name) === 'running' ? changeStep(run, name, () => ({ state })) : run;

/** Starts a pending step and ends the previous one. Only the kubelet ends `register`. */
export function startStep(run: KubeadmRun, name: string): KubeadmRun {
  if (stepStateOf(run, name) !== 'ahead') return run;
  const left = run.current === 'register' ? run : finishStep(run, run.current);
  const entered = changeStep(left, name, () => ({ state: 'running' }));
  return { ...entered, current: name, awaited: undefined, wait: undefined };
}

/** Adds a file, object or image to a step's outputs. */
export const addOutput = (
  run: KubeadmRun,
  made: OutputKind,
  what: string,
  name = run.current,
): KubeadmRun => changeStep(run, name, (step) => ({ [made]: [...new Set([...step[made], what])] }));

function startRun(
  before: KubeadmRun | undefined,
  at: number,
  { command, pid }: KubeadmRecord,
  phases: readonly string[],
): KubeadmRun {
  const isPartial = phases.length === 1;
  const kept = isPartial && before?.command === command ? before.steps : [];
  const steps = new Map(kept.map((step) => [step.name, step]));
  for (const name of stepsOf(command, phases)) {
    steps.set(name, { ...(steps.get(name) ?? newStep(name)), state: 'ahead' });
  }
  const run = { command, pid, isPartial, current: '', changedAt: at, isSettled: false };
  return { ...run, state: 'running', steps: [...steps.values()] };
}

/** Returns an error message without its boilerplate. For preflight, returns the failed checks. */
function summarizeError(problem: string): string {
  const findings = problem.match(/\[ERROR .*/g)?.map((line) => line.replace(/.*?\]: /, ''));
  const frame = /^error execution phase \S+|\[preflight\] (Some fatal|If you know).*/g;
  return findings?.join('; ') ?? problem.replace(frame, '').replace(/\s+/g, ' ').trim();
}

/** Returns the machine's run after a record. Commands without phases do not change it. */
export function runAfter(
  run: KubeadmRun | undefined,
  at: number,
  record: KubeadmRecord,
): KubeadmRun | undefined {
  if (record.event === 'plan') return startRun(run, at, record, record.phases);
  const isOwn = run?.state === 'running' && run.pid === record.pid;
  if (record.event === 'begin') {
    const [phase = ''] = record.phase.split('/');
    // `kubeadm init phase certs ca` has no plan.
    return startStep(isOwn ? run : startRun(run, at, record, [phase]), phase);
  }
  if (!isOwn) return run;
  switch (record.event) {
    case 'file':
      return addOutput(run, 'files', record.path);
    case 'object':
      return addOutput(run, 'objects', `${record.kind}/${record.name}`);
    case 'wait': {
      if (record.for === 'certificate' && stepStateOf(run, 'tls-bootstrap') === 'done') return run;
      const wait = record.dueAt === undefined ? undefined : { since: at, until: record.dueAt };
      const steps: Readonly<Record<string, string>> = {
        'cluster-info': 'discovery',
        certificate: 'tls-bootstrap',
      };
      return { ...startStep(run, steps[record.for] ?? ''), awaited: record.for, wait };
    }
    case 'end': {
      const state = record.outcome;
      const problem = record.problem && summarizeError(record.problem);
      const isLeftToKubelet = state === 'done' && run.current === 'register';
      const ended = isLeftToKubelet
        ? run
        : finishStep(run, run.current, state === 'done' ? 'done' : 'failed');
      return { ...ended, state, problem, changedAt: at, awaited: undefined, wait: undefined };
    }
    default:
      return { ...run, awaited: undefined, wait: undefined };
  }
}
