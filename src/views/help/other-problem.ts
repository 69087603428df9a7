/** Tells whether a message about the cluster's state explains the error above it. */
import { withNames } from '../../lesson/read/names.ts';
import type { Block } from '../../lesson/words.ts';
import type { Diagnosis } from '../diagnosis/diagnosis.ts';
import type { HelpMessage } from './message.ts';
import type { Situation } from './situation.ts';
import { isStated } from './spoilers.ts';

/** Whether a command failed, and neither it nor its error or cause has a name or value of the message. */
export function isOtherProblem(message: HelpMessage, situation: Situation): boolean {
  const { command, actions } = situation;
  if (!command?.hasFailed || message.isNeutral || actions.at(-1) !== command.action) return false;
  const causes = (command.full?.problems ?? []).flatMap((problem) =>
    problem.is === 'diagnosis' ? valuesOfDiagnosis(problem.diagnosis) : valuesIn(problem),
  );
  const error = [command.line, command.output, ...causes].join('\n');
  return !valuesOf(message, situation).some((value) => /\w/.test(value) && isStated(error, value));
}

function valuesOf(message: HelpMessage, { request, view }: Situation): string[] {
  if (message.is === 'diagnosis') return valuesOfDiagnosis(message.diagnosis);
  if (message.is === 'note')
    return (request.text?.hints[message.note] ?? [])
      .flatMap(codeIn)
      .map((text) => withNames(text, view.names));
  if (message.is !== 'goal') return 'name' in message ? [message.name] : [];
  const { finding } = message;
  const subject = finding && 'subject' in finding ? finding.subject : undefined;
  return valuesIn({ name: subject?.name, file: subject?.file, ...finding });
}

const valuesOfDiagnosis = ({ cause, chain }: Diagnosis): string[] => [
  chain.at(-1)?.name ?? '',
  ...valuesIn(cause),
];

const valuesIn = (fields: object): string[] =>
  Object.entries(fields).flatMap(([key, value]) =>
    /^(is|kind|namespace|relation)$/.test(key) || !/string|number/.test(typeof value)
      ? []
      : String(value),
  );

/** Returns a block's code. Of a command such as `kubectl delete pod web`, only the name counts. */
function codeIn(block: Block): string[] {
  const spans = 'text' in block ? block.text : [{ code: 'command' in block ? block.command : '' }];
  return spans
    .flatMap((span) => (typeof span === 'object' && 'code' in span ? span.code : []))
    .map((code) => /^kubectl \w+ \w+[ /](\w\S*)/.exec(code)?.[1] ?? code);
}
