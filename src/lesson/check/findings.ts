/** What the gates find: each with its place, the gate, and the way to play that shows it. */
import { type SourceLocation, type Problem, formatProblem, Problems } from '../read/index.ts';

export type Gate = `G${1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10 | 11 | 12 | 13 | 14}`;

export interface Finding extends Problem {
  /** Without one it is G1's: something in the files has no meaning. */
  readonly gate?: Gate;
  /** What `lesson play` shows: `solutions/by-label`. */
  readonly way?: string;
}

/** A gate that is wrong for a good lesson: why, by gate and subject (`G4 let-it-go/one-more`). */
export type Waivers = Readonly<
  Record<string, { readonly place: SourceLocation; readonly reason: string }>
>;

interface Note {
  readonly gate: Gate;
  readonly way?: string;
}

export class Findings extends Problems {
  private readonly notes = new Map<string, Note>();
  private readonly waivers: Waivers;
  private readonly waived = new Set<string>();

  constructor(waivers: Waivers = {}) {
    super();
    this.waivers = waivers;
  }

  /** @param subject what a waiver has to name; without one, nothing can be waived. */
  tell(gate: Gate, place: SourceLocation, cause: string, subject?: string, way?: string): void {
    const waiver = `${gate} ${subject ?? ''}`;
    if (subject !== undefined && waiver in this.waivers) {
      this.waived.add(waiver);
      return;
    }
    const said = subject === undefined ? cause : `${cause} (or waive: {${waiver}: why})`;
    const key = formatProblem({ ...place, cause: said });
    if (!this.notes.has(key)) this.notes.set(key, { gate, ...(way === undefined ? {} : { way }) });
    this.add(place, said);
  }

  /** Whatever is told is another gate's. */
  as(gate: Gate): Pick<Findings, 'tell'> {
    return { tell: (_other, ...rest) => this.tell(gate, ...rest) };
  }

  /** A waiver that waives nothing hides the next mistake. */
  checkWaivers(): void {
    for (const [waiver, { place }] of Object.entries(this.waivers)) {
      if (this.waived.has(waiver)) continue;
      this.add(place, `there is nothing to waive for "${waiver}": take it out`);
    }
  }

  get all(): readonly Finding[] {
    return this.found.map((problem) => ({ ...problem, ...this.notes.get(formatProblem(problem)) }));
  }
}
