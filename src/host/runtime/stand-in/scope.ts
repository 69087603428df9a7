/** The part that each process plays in a stand-in's container. */
import type { StandInRun } from './run.ts';

/** The purpose of a program that the stand-in lacks, as judged by its place in a script. */
export type Role =
  /** The script reads its output. */
  | 'captured'
  /** The script continues after it. */
  | 'step'
  /** The script only idles or repeats after it, so it may have started a server. */
  | 'launcher'
  /** The script ends with it, or runs it in the background. */
  | 'application';

/** One command that was started in the container. All of its processes share this object. */
export interface Origin {
  /** A `user` has typed the command, and gets an error for a missing program. */
  readonly kind: 'command' | 'probe' | 'hook' | 'user';
  /** Set when it has read the output of a program that did not run. */
  lacksOutput?: boolean;
}

export interface StandInScope {
  readonly run: StandInRun;
  readonly origin: Origin;
  readonly role: Role;
}

interface Member {
  readonly container: string | undefined;
  readonly parent?: Member | undefined;
}

const scopes = new WeakMap<Member, StandInScope>();

/** Returns the scope of a process, which children inherit. Returns undefined outside stand-ins. */
export function standInScopeOf(process: Member): StandInScope | undefined {
  for (let one: Member | undefined = process; one?.container !== undefined; one = one.parent) {
    const scope = scopes.get(one);
    if (scope !== undefined) return scope;
  }
  return undefined;
}

export function setStandInScope(process: Member, scope: StandInScope | undefined): void {
  if (scope !== undefined) scopes.set(process, scope);
}
