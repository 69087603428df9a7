/** `lesson play`: one way through a lesson, as on its console, and what the lesson says to it. */
import { type PlacedAction, withNames } from '../../../lesson/read/index.ts';
import { Learner } from '../../../lesson/check/learner.ts';
import type { Seen } from '../../../lesson/check/tape.ts';
import { textOfAction } from '../../../lesson/check/ways.ts';
import { sourceIn, wayCalled } from './named-way.ts';

/** @param asked see `wayCalled`. */
export function showPlay(folder: string, id: string, asked: string | undefined): number {
  const source = sourceIn(folder, id);
  const { chance, play } = wayCalled(source, asked);
  const learner = new LoudLearner(source.lesson, chance);
  if (!learner.setUp()) {
    console.log(`the lesson does not get to its beginning; printed last:\n${learner.printed}`);
    return 1;
  }
  play(learner);
  learner.sumUp();
  return 0;
}

/** Prints what is done, and after it what came of it. */
class LoudLearner extends Learner {
  /** Something was done since the last sum, and it was no click. */
  private hasActed = false;

  override begin(step: string): void {
    if (this.view.step !== undefined) this.sumUp();
    console.log(`--- ${step}`);
    super.begin(step);
  }

  override do(action: PlacedAction): void {
    const words = withNames(textOfAction(action), this.view.names).replace(/^# /, '');
    console.log(`${'command' in action ? '$' : '#'} ${words}`);
    this.hasActed = true;
    this.printed = '';
    super.do(action);
    process.stdout.write(this.printed);
  }

  override click(command: string): void {
    // What a hint offers may mend what the wrong way was to show.
    if (this.hasActed && !this.isSolved) this.sumUp();
    console.log(`$ ${withNames(command, this.view.names)}  # clicked`);
    super.click(command);
    process.stdout.write(this.printed);
  }

  sumUp(): void {
    const { isSolved, advised, outcomes, cause }: Seen = this.look('sum');
    const { goals, prediction } = this.view;
    if (cause !== undefined) console.log(cause);
    for (const { id, isMet } of goals) console.log(`${isMet ? '✓' : ' '} ${id}`);
    for (const hint of advised) console.log(`hint: ${hint}`);
    for (const outcome of outcomes) console.log(`${prediction?.id ?? ''}: ${outcome}`);
    console.log(isSolved ? 'solved' : 'not solved');
    this.hasActed = false;
  }
}
