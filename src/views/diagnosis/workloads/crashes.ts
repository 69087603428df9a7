/** Finds why a container has exited. */
import { restartPolicyOf, restartsAfter } from '../../../api/kinds/pod/queries.ts';
import type { ContainerStateTerminated } from '../../../api/types.gen.ts';
import { normalizeReference } from '../../../host/runtime/reference.ts';
import { objectCacheTtlMs } from '../../../k8s/kubelet/object-reader.ts';
import { exceptionIn } from '../../../lib/formats/node-exception.ts';
import type { RuleFinding } from '../diagnosis.ts';
import type { Examination } from '../examination.ts';
import { allServices, nameOf } from '../objects.ts';
import { boundPorts } from '../network/ports.ts';
import { withoutLogFrame } from '../error-line.ts';
import { quoteOutput, settingsOf } from './configuration.ts';
import {
  described,
  isChangedSince,
  logsCommand,
  originOf,
  patienceMs,
  type PodContainer,
  queryRun,
  quote,
} from './objects.ts';
import type { ContainerRun } from './runtime-reader.ts';
import { explainOomKill } from './resources.ts';
import { limitFinding } from './limits.ts';

export const errorWords =
  /error|fatal|emerg|panic|fail|denied|not found|no such|invalid|unknown|cannot|can't|must |refused/i;
/** Banners and last words, which say that a program fails but not why. */
const uninformative = /^\W*\*\*\*|still could not|aborting|exiting/i;
const logPrefix = /^[\d/:. TZ+-]{19,}(\[\w+\] \d+#\d+: )?/;

/** Returns the log line that most likely says why a program failed. */
export function decisiveLine(lines: readonly string[]): string {
  const telling = lines.filter((line) => /^\S/.test(line) && !uninformative.test(line));
  const at = telling.findLastIndex((line) => errorWords.test(line));
  // Redis prints the rejected setting on the line before its error.
  const setting = /^>>> (.*)/.exec(telling[at - 1] ?? '')?.[1];
  return (
    (setting ? `${setting}: ` : '') + withoutLogFrame(telling.at(at) ?? '').replace(logPrefix, '')
  );
}

/** Returns the limit of Kubarium that was a run's last error, just before its exit. */
function fatalLimit(
  { lines, limit }: ContainerRun,
  { finishedAt = '', reason }: ContainerStateTerminated,
): { message: string; field: string } | undefined {
  if (limit === undefined || Date.parse(finishedAt) - limit.at > 2_000) return undefined;
  const { message } = limit;
  const later = lines.slice(lines.findLastIndex((line) => line.includes(message)) + 1);
  if (message.includes('no effect') || later.some((line) => errorWords.test(line)))
    return undefined;
  return { message, field: reason === 'StartError' ? 'command' : '' };
}

const durationOf = ({
  startedAt = '',
  finishedAt = '',
  reason,
}: ContainerStateTerminated): number =>
  reason === 'StartError' ? 0 : Date.parse(finishedAt) - Date.parse(startedAt);

/** Returns the last exit of a container that has failed for good, or that keeps exiting. */
function lastExit(
  { pod, spec, status }: PodContainer,
  examination: Examination,
): ContainerStateTerminated | undefined {
  const { state, lastState, restartCount } = status;
  const exit = state?.terminated ?? lastState?.terminated;
  // After a reboot, containers have ended for an unknown reason.
  if (exit === undefined || exit.reason?.endsWith('Unknown')) return undefined;
  const policy = restartPolicyOf(spec, pod.spec);
  const shouldRun =
    policy === 'Always' && (pod.spec.containers.includes(spec) || spec.restartPolicy === 'Always');
  if (exit.exitCode === 0 && !shouldRun) return undefined;
  if (exit.reason === 'RestartingAllContainers') return undefined;
  if (!restartsAfter(spec, pod.spec, exit.exitCode)) return exit;
  if (!state?.running) return restartCount > 0 ? exit : undefined;
  // A crash loop goes on until a run lasts longer than the one before.
  const ms = durationOf(exit);
  return restartCount > 1 &&
    ms < patienceMs &&
    examination.since(state.running.startedAt) < ms + 2_000
    ? exit
    : undefined;
}

/** Whether the next run gets other settings, or finds a Service that this run complained about. */
function mayRecover(
  { pod, spec }: PodContainer,
  exit: ContainerStateTerminated,
  line: string,
  examination: Examination,
): boolean {
  if (!restartsAfter(spec, pod.spec, exit.exitCode)) return false;
  const { finishedAt } = exit;
  const settings = settingsOf(pod, examination).map(({ object }) => object);
  // A restart may get old settings from the kubelet's cache. A new Pod reads them at once.
  const cachedAt = Math.max(
    Date.parse(finishedAt ?? '') - durationOf(exit) - objectCacheTtlMs,
    Date.parse(pod.status?.startTime ?? '') + 2_000,
  );
  if (settings.some((object) => isChangedSince(object, new Date(cachedAt).toJSON(), examination)))
    return true;
  return [
    ...settings,
    ...examination.once(allServices).filter((service) => line.includes(nameOf(service))),
  ].some((object) => isChangedSince(object, finishedAt, examination));
}

export async function checkExit(
  container: PodContainer,
  examination: Examination,
): Promise<RuleFinding[]> {
  const { pod, spec, status } = container;
  const exit = lastExit(container, examination);
  if (exit === undefined) return [];
  const { exitCode, reason, message = '', containerID } = exit;
  const run = await queryRun(pod, containerID, examination);
  const { lines, image, fileBytes = 0 } = run;
  if (image !== undefined && normalizeReference(image) !== normalizeReference(spec.image ?? ''))
    return [];
  const line = decisiveLine(lines) || message.replace(/.*container (process|init): /, '');
  if (mayRecover(container, exit, line, examination)) return [];
  const values = { container: spec.name, ...originOf(pod, examination) };
  if (reason === 'OOMKilled' || message.includes('OOM-killed'))
    return explainOomKill(container, fileBytes, examination);
  const limit = fatalLimit(run, exit);
  if (limit !== undefined) return limitFinding(container, limit, examination);
  const executable = /exec: "(.*)": (executable file not found|stat )/.exec(message)?.[1];
  if (executable !== undefined)
    return described(pod, {
      is: 'executableNotFound',
      ...values,
      executable: quoteOutput(executable, pod, examination),
    });
  // A program that was stopped by a signal is not at fault.
  if (exitCode === 137 || exitCode === 143) return [];
  if (exitCode === 0) {
    if (lines.some((each) => /SIG(TERM|QUIT|INT|WINCH)|shut(ting )?down/i.test(each))) return [];
    return described(pod, { is: 'programEnds', container: spec.name });
  }
  const command = logsCommand(container) + (status.state?.running ? ' --previous' : '');
  const conflict = lines.find((each) => /address (already )?in use/i.test(each)) ?? '';
  const port = boundPorts(pod, examination)?.find((open) =>
    new RegExp(`:${open}\\b`).test(conflict),
  );
  if (port !== undefined)
    return [
      { cause: { is: 'containersSharePort', container: spec.name, port: `${port}` }, command },
    ];
  const exception = exceptionIn(lines);
  if (exception !== undefined) {
    const error = quoteOutput(exception.error, pod, examination);
    const file = quote(exception.file);
    return [
      { cause: { is: 'programThrows', container: spec.name, ...exception, error, file }, command },
    ];
  }
  const cause = {
    is: 'programFails',
    container: spec.name,
    code: `${exitCode}`,
    line: quoteOutput(line, pod, examination),
  } as const;
  return lines.length === 0 ? described(pod, cause) : [{ cause, command }];
}
