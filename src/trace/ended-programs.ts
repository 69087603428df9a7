/** Which programs have ended on a machine, and of which shell: also those that its scripts started. */
import type { Process } from '../host/index.ts';
import type { EndedProgram } from './records.ts';

/** Loops start thousands; nobody asks for all of them. */
const most = 200;

export class EndedPrograms {
  private ended: { readonly shell: Process; readonly program: EndedProgram }[] = [];

  take(process: Process): void {
    const shell = shellOf(process);
    if (shell === undefined) return;
    const { args, exitCode: code = 0 } = process;
    this.ended.push({ shell, program: { args, code } });
    if (this.ended.length > most) this.ended.shift();
  }

  /** Those of one shell since it was asked last, in the order in which they ended. */
  of(shell: Process): readonly EndedProgram[] {
    const own = this.ended.filter((each) => each.shell === shell);
    if (own.length > 0) this.ended = this.ended.filter((each) => each.shell !== shell);
    return own.map(({ program }) => program);
  }
}

/** The shell of the terminal, however many others are between. */
function shellOf({ parent }: Process): Process | undefined {
  let shell: Process | undefined;
  for (let one = parent; one !== undefined; one = one.parent) if (one.hasJobControl) shell = one;
  return shell;
}
