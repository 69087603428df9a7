/** Numbers the learner's actions in a step, and knows which action added what to the step's history. */
import type { GoalContext } from '../../goals/goal-context.ts';
import { isLooking } from '../../goals/read-only-commands.ts';
import type { LookUp } from '../../goals/scope.ts';

/** The lists of objects that only grow. `typed` does too, but holds strings. */
const growingLists = ['requests', 'pages', 'writes', 'builds', 'events', 'allEvents'];

/** An action is a typed line or a visit in the browser. Number 0 is the start of the step. */
export class ActionLog {
  /** The number of the latest action. */
  latest = 0;
  /** The number of the latest action that was more than looking. */
  latestAttempt = 0;
  private readonly lookUp: LookUp;
  private readonly lists: readonly string[];
  private readonly actionOfLine: number[] = [];
  /** An item that is missing here belongs to the latest action. */
  private readonly actionOfItem = new WeakMap<object, number>();

  /** @param variables the variables that the step's hints read. */
  constructor({ lookUp, names }: GoalContext, variables: readonly string[]) {
    this.lookUp = lookUp;
    this.lists = growingLists.filter((name) => variables.includes(name) && !names.includes(name));
  }

  /** Starts an action for each new line in `typed`. Returns whether there was one. */
  addNewLines(): boolean {
    const typed = this.lookUp('typed') as readonly string[];
    if (typed.length <= this.actionOfLine.length) return false;
    for (const line of typed.slice(this.actionOfLine.length)) {
      this.startAction(!isLooking(line));
      this.actionOfLine.push(this.latest);
    }
    return true;
  }

  startAction(isAttempt: boolean): void {
    for (const item of this.lists.flatMap((name) => this.lookUp(name) as readonly object[])) {
      if (!this.actionOfItem.has(item)) this.actionOfItem.set(item, this.latest);
    }
    this.latest += 1;
    if (isAttempt) this.latestAttempt = this.latest;
  }

  /** Returns the variables without what was added from action `from` up to, but not by, action `to`. */
  without(from: number, to: number): LookUp {
    const isKept = (action = this.latest): boolean => action < from || action >= to;
    return (name) => {
      const value = this.lookUp(name);
      if (name === 'typed')
        return (value as readonly string[]).filter((_, i) => isKept(this.actionOfLine[i]));
      if (!this.lists.includes(name)) return value;
      // The newest build is the present image, until another build replaces it.
      return (value as readonly object[]).filter(
        (item, i) => (name === 'builds' && i === 0) || isKept(this.actionOfItem.get(item)),
      );
    };
  }
}
