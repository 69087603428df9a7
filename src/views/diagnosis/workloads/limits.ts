/** Finds failures that come from a limit of Kubarium, and not from the user's manifest. */
import type { RuleFinding } from '../diagnosis.ts';
import { describeCommand, type Examination } from '../examination.ts';
import { quoteOutput } from './configuration.ts';
import { logsCommand, type PodContainer, queryRun } from './objects.ts';

/** Reports the message with which a container's program, probe or hook has named a limit. */
export function limitFinding(
  container: PodContainer,
  { message, field = '' }: { readonly message: string; readonly field?: string },
  examination: Examination,
): RuleFinding[] {
  const { pod, spec } = container;
  const values = { container: spec.name, field, message: quoteOutput(message, pod, examination) };
  const command = field ? describeCommand(pod) : logsCommand(container);
  return [{ cause: { is: 'limitOfKubarium', ...values }, command }];
}

/** Reports a container that does not run because its postStart hook has met a limit. */
export async function checkHookLimit(
  container: PodContainer,
  examination: Examination,
): Promise<RuleFinding[]> {
  const { pod, spec, status } = container;
  if (!spec.lifecycle?.postStart?.exec || status.state?.running) return [];
  if (!examination.eventsOf(pod).some(({ reason }) => reason === 'FailedPostStartHook')) return [];
  const { handlerLimit: message } = await queryRun(pod, status.containerID, examination);
  return message ? limitFinding(container, { message, field: 'postStart' }, examination) : [];
}

/** Reports a failing exec probe that has met a limit. */
export async function checkProbeLimit(
  container: PodContainer,
  field: string,
  output: string,
  examination: Examination,
): Promise<RuleFinding[]> {
  const { pod, status } = container;
  const { handlerLimit: message } = await queryRun(pod, status.containerID, examination);
  // The limit may be that of another probe or of a hook.
  return message && (output.includes(message) || output.includes('OCI runtime exec failed'))
    ? limitFinding(container, { message, field }, examination)
    : [];
}
