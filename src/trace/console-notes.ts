/**
 * Puts the notes of background programs, such as the kubelet, between the lines of a console's
 * output. They are not part of that output, so they change no pipe, goal or history.
 */
import type { ConsoleNoteRecord } from '../host/notes/note-record.ts';
import type { Ms, TraceEntry } from '../kernel/index.ts';
import { isGuessNote, noteOfGuess } from '../lib/guesses/guess-notes.ts';
import { formatNote, isSimplification } from '../lib/notes/format.ts';
import type { ClusterState } from './cluster-state.ts';
import { guessesOfWarning } from './placeholders.ts';

/** A foreground program prints its own notes. This is the time for those to cross the network. */
const holdMs = 100;
const maxNotesAtOnce = 8;

interface HeldNote {
  readonly id: ConsoleNoteRecord['id'];
  readonly dueAt: Ms;
  readonly text: string;
  /** The output that makes the note needless. */
  readonly quote: string;
}

export class ConsoleNotes {
  /** A note is shown once, however many replicas or restarts report it. */
  private readonly seen = new Set<string>();
  private held: HeldNote[] = [];

  get isEmpty(): boolean {
    return this.held.length === 0;
  }

  /** @param cluster if given, it also explains the warnings that follow from a stand-in's guess. */
  take(entry: TraceEntry, cluster?: ClusterState): void {
    const { at, record } = entry;
    if (record.type === 'console-note') this.hold(at, record as ConsoleNoteRecord);
    else if (cluster !== undefined && record.type === 'write')
      for (const note of guessesOfWarning(entry, cluster).map(noteOfGuess))
        if (note !== undefined) this.hold(at, { id: note[0], text: formatNote(...note) });
  }

  private hold(
    at: Ms,
    { id, text, quote, runaway, series }: Omit<ConsoleNoteRecord, 'type'>,
  ): void {
    // The lines of a log differ in their times and process IDs.
    const key = isSimplification(id) && !runaway ? id : quote?.replaceAll(/\d+/g, '');
    if (this.seen.has(key ?? text)) return;
    this.seen.add(key ?? text);
    if (series !== undefined && !this.seen.has(series)) return void this.seen.add(series);
    // Advice that the learner has just followed would come too late.
    if (id === 'addedStandIns') this.held = this.held.filter((note) => note.id !== 'lackingImage');
    this.held.push({
      id,
      dueAt: isSimplification(id) ? at : at + holdMs,
      text,
      quote: quote ?? text,
    });
  }

  /** Drops the notes that the console's output already contains. */
  dropPrinted(output: string): void {
    if (!this.isEmpty) this.held = this.held.filter(({ quote }) => !output.includes(quote));
  }

  /** Removes the notes that are due at a time, or all, and returns them as lines. */
  drain(now: Ms = Infinity): string {
    if (this.isEmpty) return '';
    const due = this.held.filter(({ dueAt }) => dueAt <= now);
    this.held = this.held.filter(({ dueAt }) => dueAt > now);
    // The learner has not named these images, so each one is reported.
    const others = due.filter(
      ({ id }, index) => !isGuessNote(id) && (index < maxNotesAtOnce || id === 'automaticStandIn'),
    );
    // These explain a failure, so they come last, and a chart's many other notes do not displace them.
    const guesses = due.filter(({ id }) => isGuessNote(id)).slice(-maxNotesAtOnce);
    const lines = [...others, ...guesses].map(({ text }) => text);
    if (due.length > lines.length)
      lines.push(formatNote('moreNotes', { count: String(due.length - lines.length) }));
    return lines
      .map((line) => `${/^kubarium[: ]/i.test(line) ? '' : 'kubarium: '}${line}\n`)
      .join('');
  }
}
