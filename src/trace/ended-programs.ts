/**
 * Tracks the finished programs of each terminal's shell, including those that its scripts started.
 */
import type { Process } from '../host/index.ts';
import type { EndedProgram } from './records.ts';

/** The maximum number kept. Loops can start thousands. */
const maxPrograms = 200;

export class EndedPrograms {
  private ended: { readonly shell: Process; readonly program: EndedProgram }[] = [];

  add(process: Process): void {
    const shell = shellOf(process);
    if (shell === undefined) return;
    const { args, exitCode: code = 0 } = process;
    this.ended.push({ shell, program: { args, code } });
    if (this.ended.length > maxPrograms) this.ended.shift();
  }

  /** Removes and returns a shell's finished programs, in the order in which they ended. */
  drain(shell: Process): readonly EndedProgram[] {
    const own = this.ended.filter((each) => each.shell === shell);
    if (own.length > 0) this.ended = this.ended.filter((each) => each.shell !== shell);
    return own.map(({ program }) => program);
  }
}

/** Returns the terminal's shell: the outermost ancestor with job control. */
function shellOf({ parent }: Process): Process | undefined {
  let shell: Process | undefined;
  for (let one = parent; one !== undefined; one = one.parent) if (one.hasJobControl) shell = one;
  return shell;
}
