/** Words that the shell or kubectl gave to another program than the one that they were meant for. */
import { flagOf } from '../arguments.ts';
import { replaceSpan } from '../command-line.ts';
import { type CommandFinding, type Invocation, isConfirmed } from '../invocation.ts';

/** A flag of kubectl after `--` becomes an argument of the container, usually without an error. */
export function checkFlagAfterDash({ verb, rest }: Invocation): CommandFinding | undefined {
  const flag = rest.find(({ text }) =>
    /^--(dry-run=(client|server)|restart=[A-Z]|image=|schedule=|replicas=)/.test(text),
  );
  if (flag === undefined || !/^(run|create)\b/.test(verb) || rest[0]?.text === 'kubectl')
    return undefined;
  return { problem: { is: 'flagAfterDash', flag: flag.text } };
}

export function checkUnquotedSchedule(invocation: Invocation): CommandFinding | undefined {
  const { line } = invocation;
  const from = flagOf(invocation, 'schedule')?.value?.from ?? line.length;
  const [schedule] = /^[\d*,/-]+( +[\d*][\d*,/-]*){4}(?= |$)/.exec(line.slice(from)) ?? [];
  if (schedule === undefined || !isConfirmed(invocation)) return undefined;
  return {
    problem: { is: 'unquotedValue', value: schedule },
    corrected: replaceSpan(line, { from, to: from + schedule.length }, `'${schedule}'`),
  };
}
