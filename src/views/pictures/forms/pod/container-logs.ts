/** Draws each container's own log, and how much of it the learner has read. */
import type { ApiReport } from '../../../../k8s/apiserver/active-request.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { box, row, text } from '../../../../lib/picture/items.ts';
import type { Group } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/pod.ts';
import { decisiveLine, errorWords } from '../../../diagnosis/workloads/crashes.ts';
import type { FormContext } from '../../form.ts';
import type { RunReading } from './contents-reader.ts';
import type { ContainerFacts, PodFacts } from './facts.ts';
import { wrapped } from './sources.ts';

interface LogRequest {
  readonly at: Ms;
  readonly container: string | undefined;
  readonly isPrevious: boolean;
  readonly tailLines: number;
}

export function logRequestsOf(
  { pod, view }: PodFacts,
  { observer, changes }: FormContext,
): LogRequest[] {
  return observer.history.apiReports.flatMap(({ at, record }) => {
    const { status, attributes, logOptions: options } = record as unknown as ApiReport;
    const isOwn = attributes.name === view.name && attributes.namespace === view.namespace;
    if (!options || !isOwn || status !== 200 || at < Math.max(view.createdAt, changes.start))
      return [];
    return {
      at,
      container: options['container']?.toString() ?? pod.spec.containers[0]?.name,
      isPrevious: options['previous'] === 'true',
      tailLines: Number(options['tailLines'] ?? Infinity),
    };
  });
}

/** Returns its log, after the previous one if it was restarted. */
export function logCards(container: ContainerFacts, facts: PodFacts, context: FormContext): Group {
  const requests = logRequestsOf(facts, context).filter(
    (each) => each.container === container.name,
  );
  const card = (run: RunReading | undefined, isPrevious: boolean): Group | undefined => {
    if (run === undefined) return undefined;
    const request = requests.findLast((each) => each.isPrevious === isPrevious);
    const count = Math.min(request?.tailLines ?? 0, run.logLength);
    const line =
      count > 0 && context.fields.has('log-lines') ? decisiveLine(run.lastLines.slice(-count)) : '';
    const state = request
      ? say('linesRead', count, run.logLength)
      : say(run.logLength > 0 ? 'notRead' : 'empty');
    return box(
      'area',
      [
        text('title', say(isPrevious ? 'previousLog' : 'log')),
        text('caption', state, { tone: request && 'accent' }),
        errorWords.test(line) && wrapped(line, { tone: 'failed' }),
      ],
      {
        id: `${container.id}/${isPrevious ? 'previous' : 'log'}`,
        names: isPrevious ? ['--previous'] : ['container-log'],
        tone: request && 'accent',
        badge: request && 'log-read',
        padding: 'slim',
        gap: 0,
        grows: true,
      },
    );
  };
  return row([card(container.previousRun, true), card(container.run, false)]);
}
