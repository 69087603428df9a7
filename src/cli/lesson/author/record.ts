/**
 * `lesson record`: drafts a step from a session played on the page or with `kubarium run`. The
 * actions become its solution, and the changes in the cluster become its goals.
 */
import { restoreFiles } from '../../../lib/import/stored-files.ts';
import { stringify } from 'yaml';
import { listActions, type RecordedAction } from '../../../lesson/assignment/actions.ts';
import { proposeGoals } from '../../../lesson/assignment/goals.ts';
import { inTerminal } from '../../../lesson/assignment/shell-text.ts';
import type { SessionFile } from '../../../session/session-file.ts';
import type { Fault, Input } from '../../../world/index.ts';
import { describeInput } from '../../../world/inputs/input.ts';
import { assumptionsCommand } from '../../../world/inputs/set-assumptions.ts';
import { writtenVisitors } from '../../../lesson/visitors-action.ts';
import { mergeEntries, scriptedTimes } from '../../../session/timeline-entry.ts';

/** Returns a step and its solution in the format of `lesson.yaml`. */
export function draftStep(session: SessionFile): string {
  // In a lesson's session, skip the setup and the earlier steps.
  const stepStart = session.lesson?.moves.findLast(({ move }) => move.do === 'begin')?.at ?? 0;
  const scripted = scriptedTimes(mergeEntries(session.inputs, session.lesson?.moves));
  const inputs = session.inputs.filter(
    ({ at, input }) => at >= stepStart && !(input.type === 'visitors' && scripted.has(at)),
  );
  const actions = solutionOf(inputs, listActions(session));
  const goals = proposeGoals(session, inputs[0]?.at ?? session.until)
    .filter(({ isOptional }) => !isOptional)
    .map(({ goal }) => goal);
  const step = { id: 'new-step', goals };
  const draft = { steps: [step], solutions: { 'as-played': { 'new-step': actions } } };
  return stringify(draft, { lineWidth: 0, aliasDuplicateObjects: false });
}

/** Returns the inputs as actions. A command that ran beside later ones gets a terminal of its own. */
function solutionOf(inputs: SessionFile['inputs'], recorded: readonly RecordedAction[]): unknown[] {
  const actions: unknown[] = [];
  /** The terminal of each such command. A solution cannot interrupt one. */
  const busy = new Map<RecordedAction, number>();
  for (const { at, input } of inputs) {
    for (const command of busy.keys()) {
      if (!command.concurrent?.endsByItself || command.endAt > at) continue;
      busy.delete(command);
      actions.push({ wait: `${Math.ceil((command.endAt - command.at) / 1_000)}s` });
    }
    if (input.type !== 'line') {
      actions.push(...actionsOf(input));
      continue;
    }
    const command = recorded.find(
      (each) => each.concurrent?.terminal === input.terminal && each.at <= at && at < each.endAt,
    );
    if (command === undefined) actions.push(input.text);
    else {
      const number = busy.get(command) ?? Math.max(1, ...busy.values()) + 1;
      busy.set(command, number);
      const lines = input.text.split('\n').filter((line) => line.trim() !== '');
      actions.push(...lines.map((line) => inTerminal(line, number)));
    }
  }
  return actions;
}

function actionsOf(input: Input): unknown[] {
  switch (input.type) {
    case 'script':
      return input.script.split('\n').filter((line) => line.trim() !== '');
    case 'file':
      return [{ write: input.path, text: input.text }];
    case 'files':
      return restoreFiles(input.files)
        .filter(({ path }) => !path.endsWith('/'))
        .map(({ path, text }) => ({ write: path, text }));
    case 'fault':
      return [faultAction(input.fault)];
    case 'stand-ins':
      return [describeInput(input)];
    case 'assumptions':
      return [assumptionsCommand(input)];
    case 'visitors':
      return [writtenVisitors(input)];
    default:
      return [];
  }
}

const faultAction = ({ do: what, ...rest }: Fault): unknown => ({ do: what, ...rest });
