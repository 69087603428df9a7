/** Collects the findings of the gates, each with its location, gate, and how to reproduce it. */
import { type SourceLocation, type Problem, formatProblem, Problems } from '../read/index.ts';
import { houseGates } from './house-rules.ts';

export type Gate =
  `G${1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10 | 11 | 12 | 13 | 14 | 15 | 16 | 17 | 18 | 19 | 20}`;

export interface GateFinding extends Problem {
  /** Defaults to G1: the files are invalid. */
  readonly gate?: Gate;
  /** The argument of `lesson play` that reproduces it: `solutions/by-label`. */
  readonly way?: string;
}

export interface CheckOutcome {
  readonly problems: readonly GateFinding[];
  /** Findings that do not fail the check. */
  readonly warnings?: readonly GateFinding[];
}

/** The reasons for skipping a gate, by gate and subject (`G4 let-it-go/one-more`). */
export type Waivers = Readonly<
  Record<string, { readonly place: SourceLocation; readonly reason: string }>
>;

/** G19 needs the views, so it runs after the other gates and checks its own waivers. */
export const isSubjectWaiver = (waiver: string): boolean => waiver.startsWith('G19 ');
/** The same for G20. */
export const isPairWaiver = (waiver: string): boolean => waiver.startsWith('G20 ');

interface Note {
  readonly gate: Gate;
  readonly way?: string;
}

export class Findings extends Problems {
  private readonly notes = new Map<string, Note>();
  private readonly waivers: Waivers;
  private readonly waived = new Set<string>();
  private readonly warnings = new Problems();
  /** The list that gets the breaches of house rules. */
  private readonly breachList: Problems;

  /** @param isOwn whether house rules give only warnings, which are not in `found`. */
  constructor(waivers: Waivers = {}, isOwn = false) {
    super();
    this.breachList = isOwn ? this.warnings : this;
    this.waivers = waivers;
  }

  /**
   * Reports a finding.
   * @param subject the subject that a waiver must name. Without it, the finding cannot be waived.
   */
  report(gate: Gate, place: SourceLocation, cause: string, subject?: string, way?: string): void {
    this.addTo(
      houseGates.includes(gate) ? this.breachList : this,
      { gate, ...(way === undefined ? {} : { way }) },
      place,
      cause,
      subject,
    );
  }

  private addTo(
    list: Problems,
    note: Note,
    place: SourceLocation,
    cause: string,
    subject: string | undefined,
  ): void {
    const waiver = `${note.gate} ${subject ?? ''}`;
    if (subject !== undefined && waiver in this.waivers) {
      this.waived.add(waiver);
      return;
    }
    const message = subject === undefined ? cause : `${cause} (or waive: {${waiver}: why})`;
    const key = formatProblem({ ...place, cause: message });
    if (!this.notes.has(key)) this.notes.set(key, note);
    list.add(place, message);
  }

  override addBreach(place: SourceLocation, cause: string): void {
    this.breachList.add(place, cause);
  }

  /** Reports the breach of a house rule that belongs to a gate. */
  reportBreach(gate: Gate, place: SourceLocation, cause: string, subject?: string): void {
    this.addTo(this.breachList, { gate }, place, cause, subject);
  }

  /** Returns a reporter that attributes all findings to `gate`. */
  as(gate: Gate): Pick<Findings, 'report'> {
    return { report: (_other, ...rest) => this.report(gate, ...rest) };
  }

  /** Reports unused waivers, which could hide a later problem. */
  checkWaivers(isChecked: (waiver: string) => boolean = () => true): void {
    for (const [waiver, { place }] of Object.entries(this.waivers)) {
      if (this.waived.has(waiver) || !isChecked(waiver)) continue;
      this.addBreach(place, `the waiver "${waiver}" is unused: remove it`);
    }
  }

  get all(): readonly GateFinding[] {
    return this.withNotes(this);
  }

  get outcome(): CheckOutcome {
    const warnings = this.withNotes(this.warnings);
    return { problems: this.all, ...(warnings.length > 0 && { warnings }) };
  }

  private withNotes({ found }: Problems): GateFinding[] {
    return found.map((problem) => ({ ...problem, ...this.notes.get(formatProblem(problem)) }));
  }
}
