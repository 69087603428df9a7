/** Compiles the expressions of a step's camera cues and scripted faults. */
import type { Cue, ScriptedFault, Step, StepSubject } from '../lesson.ts';
import { wholeCluster } from '../subject/subject-view.ts';
import type { CompiledExpression, LessonScope } from './scope.ts';

export interface CompiledScene {
  readonly cues: readonly {
    readonly cue: Cue;
    readonly when: CompiledExpression;
    readonly pauseOn: CompiledExpression | undefined;
  }[];
  readonly faults: readonly {
    readonly fault: ScriptedFault;
    readonly when: CompiledExpression | undefined;
  }[];
  readonly subject: StepSubject;
  readonly outlines: ReadonlyMap<string, readonly string[]>;
}

export function compileScene(
  scope: LessonScope,
  { camera = [], faults = [], subject = wholeCluster, outlines = {} }: Step,
): CompiledScene {
  const compiled = (expression: string | undefined): CompiledExpression | undefined =>
    expression === undefined ? undefined : scope.compile(expression);
  // The highlights depend on Pods, even if no expression mentions them.
  if (subject.focus?.some(({ depth }) => depth === 'pods')) scope.kinds.add('Pod');
  return {
    cues: camera.map((cue) => ({
      cue,
      when: scope.compile(cue.when),
      pauseOn: compiled(cue.pauseOn),
    })),
    faults: faults.map((fault) => ({ fault, when: compiled(fault.when) })),
    subject,
    outlines: new Map(Object.entries(outlines)),
  };
}
