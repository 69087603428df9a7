/** Checks that no solution (G3), wrong attempt (G5) or button (G11) uses a forbidden command. */
import { commandProblem, findForbiddenCommand, ruleOf } from '../../goals/command-goal.ts';
import type { LessonSource, SourceLocation, PlacedAction } from '../../read/index.ts';
import { clicksIn } from '../click.ts';
import type { Findings, Gate } from '../findings.ts';

export function checkPermissions(source: LessonSource, findings: Findings): void {
  for (const step of source.lesson.steps) {
    if ((step.allow ?? step.deny) === undefined) continue;
    const unclear = commandProblem(ruleOf(step));
    if (unclear !== undefined)
      return findings.add(source.places.get(step.id) as SourceLocation, unclear);
    for (const [gate, actions] of actionsIn(source, step.id)) {
      for (const action of actions) {
        const refused =
          'command' in action ? findForbiddenCommand(action.command, step) : undefined;
        if (refused === undefined) continue;
        findings.report(gate, action.place, `step "${step.id}" does not allow \`${refused}\``);
      }
    }
  }
}

function actionsIn({ proofs, words, files }: LessonSource, id: string): [Gate, PlacedAction[]][] {
  const { task = [], hints = {} } = words.en.steps[id] ?? {};
  const offered = clicksIn(
    [task, ...Object.values(hints)].flat(),
    files.en.places.get(id) as SourceLocation,
  );
  return [
    ['G3', Object.values(proofs.solutions).flatMap((solution) => solution[id] ?? [])],
    ['G5', Object.values(proofs.rejects).flatMap(({ step, run }) => (step === id ? run : []))],
    ['G11', offered.map(({ words: command, place }) => ({ command, place }))],
  ];
}
