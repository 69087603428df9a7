/** Tracks a step's subject, and its automatic events: cues and scripted faults. */
import type { Ms } from '../../kernel/index.ts';
import type { CompiledScene } from '../goals/compiled-scene.ts';
import { dependsOn } from '../goals/pseudo-kinds.ts';
import { parseSubject, type ResolvedDiagram } from '../diagram-subjects.ts';
import type { CueView, ObjectName, ScriptedFault, StepSubject } from '../lesson.ts';
import { isPicture, wholeCluster } from '../subject/subject-view.ts';
import { lessonNameOf, type ObjectTarget } from '../subject/target.ts';
import type { CompiledExpression, LookUp } from '../goals/scope.ts';
import type { GoalContext } from '../goals/goal-context.ts';
import { fillTarget, podsOfTarget, resolveTarget } from './targets.ts';

export class StepScene {
  readonly subject: StepSubject;
  /** The uids that each `{name}` of the subject has had in this step. */
  private readonly namedUids = new Map<string, Set<string>>();
  private readonly scene: CompiledScene;
  private readonly begunAt: Ms;
  private readonly context: GoalContext;
  /** When each cue was triggered, and when it paused the simulation. */
  private readonly triggeredAt = new Map<number, Ms>();
  private readonly pausedAt = new Map<number, Ms>();
  /** The faults that are due, and when each was injected. */
  private readonly due = new Set<number>();
  private readonly injectedAt = new Map<number, Ms>();

  constructor(scene: CompiledScene, begunAt: Ms, context: GoalContext) {
    this.scene = scene;
    this.begunAt = begunAt;
    this.context = context;
    const { subject, outlines } = scene;
    const targets = isPicture(subject) ? subject.of : [];
    for (const target of targets.filter(lessonNameOf)) this.namedUids.set(target, new Set());
    this.followNames();
    const isEmpty =
      [...outlines.values()].flat().length === 0 &&
      targets.every((target) => this.resolve(target).length === 0);
    this.subject = isPicture(subject) && subject.isDerived && isEmpty ? wholeCluster : subject;
  }

  /** Notes the objects that the subject's names stand for, since a name forgets a deleted one. */
  followNames(): void {
    for (const [target, uids] of this.namedUids)
      for (const { uid } of this.resolve(target)) if (uid !== undefined) uids.add(uid);
  }

  /** The variables of the step's expressions. */
  get lookUp(): LookUp {
    return this.context.lookUp;
  }

  /** Returns the uids that a target of the form `{name}` has had. */
  uidsOf(target: string): ReadonlySet<string> {
    return this.namedUids.get(target) ?? new Set();
  }

  /** Returns undefined for a `{name}` alone, and while a name in the target has no value. */
  parse(target: string): ObjectTarget | undefined {
    return fillTarget(target, this.context);
  }

  /** Evaluates whatever depends on a kind, or everything if no kind is given. */
  evaluate(now: Ms, kind?: string): void {
    const isTrue = (expr: CompiledExpression | undefined): boolean =>
      expr !== undefined &&
      (kind === undefined || dependsOn(expr.kinds, kind)) &&
      expr.value(this.context.lookUp) === true;
    for (const [i, { when, pauseOn }] of this.scene.cues.entries()) {
      if (!this.triggeredAt.has(i) && isTrue(when)) this.triggeredAt.set(i, now);
      if (this.triggeredAt.has(i) && !this.pausedAt.has(i) && isTrue(pauseOn))
        this.pausedAt.set(i, now);
    }
    for (const [i, { when }] of this.scene.faults.entries()) {
      if (!this.due.has(i) && isTrue(when)) this.due.add(i);
    }
  }

  /** Marks the timed faults that are due by `now`. */
  advanceTo(now: Ms): void {
    for (const [i, { fault }] of this.scene.faults.entries()) {
      if (now - this.begunAt >= (fault.afterMs ?? Infinity)) this.due.add(i);
    }
  }

  markInjected(fault: number, now: Ms): void {
    this.injectedAt.set(fault, now);
  }

  /** The times at which scripted faults were injected. */
  get faultTimes(): readonly Ms[] {
    return [...this.injectedAt.values()];
  }

  /** The faults that are due. The caller injects each as an input, and records that with a move. */
  get faults(): readonly { readonly number: number; readonly fault: ScriptedFault }[] {
    return [...this.due]
      .filter((number) => !this.injectedAt.has(number))
      .flatMap((number) => {
        const fault = this.scene.faults[number]?.fault;
        return fault ? { number, fault } : [];
      });
  }

  /** Returns the objects and machines that a target names now. */
  resolve(target: string): ObjectName[] {
    return resolveTarget(target, this.context);
  }

  /** Replaces each option's targets by the keys of their shapes. A node may be drawn as its machine. */
  keysOf(pick: Readonly<Record<string, readonly string[]>>): Record<string, string[]> {
    const keys = (target: string): string[] =>
      this.resolve(target).flatMap(({ kind, name, uid }) => [
        ...(uid === undefined ? [] : [uid]),
        ...(kind === 'machine' || kind === 'Node' ? [`machine/${name}`] : []),
      ]);
    return Object.fromEntries(
      Object.entries(pick).map(([option, targets]) => [option, targets.flatMap(keys)]),
    );
  }

  get diagram(): ResolvedDiagram | undefined {
    const { show, of = '', chart } = this.scene.subject.diagram ?? {};
    const needsSubject = of !== '';
    const named = parseSubject(of);
    const isProgram = named?.kind === 'component' || named?.kind === 'controller';
    const subject = isProgram || !needsSubject ? named : this.resolve(of)[0];
    return show && { show, needsSubject, named, subject, chart };
  }

  /** The newest cue. On a tie, the last one in the lesson. */
  get cue(): CueView | undefined {
    let newest = -1;
    for (const [i, at] of this.triggeredAt) {
      const best = this.triggeredAt.get(newest) ?? -1;
      if (at > best || (at === best && i > newest)) newest = i;
    }
    const cue = this.scene.cues[newest]?.cue;
    if (cue === undefined) return undefined;
    const { id, speed } = cue;
    const {
      follow,
      depth,
      view = 'near',
      highlight = [],
    } = this.scene.subject.focus?.find((each) => each.cue === id) ?? {};
    const target = follow === undefined ? undefined : this.resolve(follow)[0];
    const pods = target !== undefined && depth === 'pods' ? podsOfTarget(target, this.context) : [];
    const pausedAt = this.pausedAt.get(newest);
    return {
      id,
      at: this.triggeredAt.get(newest) ?? 0,
      ...(target === undefined ? {} : { follow: target }),
      view,
      highlight: [...pods, ...highlight.flatMap((one) => this.resolve(one))],
      ...(speed === undefined ? {} : { speed }),
      ...(pausedAt === undefined ? {} : { pausedAt }),
    };
  }
}
