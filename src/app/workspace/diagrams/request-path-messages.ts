import type {
  PathProblem,
  PathStep,
  RequestPath,
  RequestPathData,
} from '../../../worker/protocol.ts';
import { describeCause } from '../../locales/describe-cause.ts';
import { chosenRequest } from '../../locales/earlier.ts';
import { guide } from '../guide.ts';
import { messages } from './messages.ts';
import { messages as english } from '../../locales/en/diagram-request-path.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export const requestPathMessages = translated(
  english,
  import.meta.glob('../../locales/*/diagram-request-path.ts', { eager: true }),
);

/** Returns `200 OK`, or the name of another result. */
export const resultText = ({ result }: RequestPath): string =>
  (result.type === 'answered' && result.status) || requestPathMessages.current.results[result.type];

export const tallyTotal = ({ tally }: RequestPath): number =>
  tally.reduce((sum, { count }) => sum + count, 0);

export function problemLabel({ recorded: { cause, chain }, isReply }: PathProblem): string {
  const { labels, noRule, replyDropped } = requestPathMessages.current;
  if (isReply) return replyDropped;
  if (cause.is === 'policyBlocksRequest')
    return `NetworkPolicy ${chain.map(({ name }) => name).join(', ')}`;
  return (labels[cause.is] as ((values: unknown) => string) | undefined)?.(cause) ?? noRule;
}

/** Returns the cause's sentence. Where a diagnosis counts as a hint, it says only what was recorded. */
export const problemText = ({ recorded, diagnosis = recorded }: PathProblem): string =>
  describeCause(guide.current.helpLevel === 'automatic' ? diagnosis : recorded);

export function describeRequestPath(data: RequestPathData, now: number, option?: string): string[] {
  const words = requestPathMessages.current;
  const request = chosenRequest(data, option);
  const { title, at, result, steps, tally } = request;
  const by = result.type === 'answered' && result.by ? ` ${words.by(result.by)}` : '';
  const counts = tally.map(({ name, count }) => `${name || words.failed} ${count}`);
  return [
    `${title} (${messages.current.ago((now - at) / 1000)}): ${resultText(request)}${by}`,
    ...steps.flatMap(describeStep),
    ...(tallyTotal(request) > 1
      ? [`${words.tally(tallyTotal(request))}: ${counts.join(', ')}`]
      : []),
  ];
}

function describeStep(step: PathStep): string | string[] {
  const words = requestPathMessages.current;
  const { machine } = step;
  const who = (pod: string): string => (pod ? words.podOn(pod, machine) : machine);
  switch (step.type) {
    case 'client':
      return words.client(who(step.pod), step.program);
    case 'server':
      return words.server(who(step.pod), step.address);
    case 'dns':
      return step.lookups.map(
        ({ name, answer }) => `${words.dns} ${name}: ${answer || words.noAnswer}`,
      );
    case 'service': {
      const names = step.endpoints.map(({ name, isReady, isChosen }) =>
        isChosen || !isReady ? `${name} (${isChosen ? words.chosen : words.notReady})` : name,
      );
      if (step.more > 0) names.push(`+${step.more}`);
      return [words.service(step, machine), ...(names.length > 0 ? [words.endpoints(names)] : [])];
    }
    case 'ingress':
      return words.ingress(`${step.kind ?? 'Ingress'} ${step.name}`, step.rule, step.service);
    case 'source':
    case 'destination':
      return `${machine}: ${words[step.type]} ${step.to}`;
    case 'link':
      return words.leaves(machine, words.links[step.by]);
    case 'problem':
      return (
        (step.isReply ? `${words.replyDropped}: ` : '') + problemText(step).replaceAll('`', '')
      );
  }
}
