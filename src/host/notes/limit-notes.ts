/**
 * Repeats in the console what a background program says about a limit of Kubarium. Only a program's own
 * error messages come here, and not the data that it writes, as `echo` and `cat` do.
 */
import type { Site } from '../../kernel/index.ts';
import { formatNote, type Note } from '../../lib/notes/format.ts';
import type { ConsoleNoteRecord } from './note-record.ts';

/** Returns the note for a message, which names the Pod, container or unit that has printed it. */
export type LimitNote = (message: string) => Note;

interface Speaker {
  readonly site: Site;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly limitNote: LimitNote | undefined;
  readonly cgroup?: object | undefined;
  readonly exitCode?: number | undefined;
}

interface MetLimit {
  readonly message: string;
  /** The simulated clock's time. */
  readonly at: number;
  readonly speaker: Speaker;
}

/** A container's own processes, or its probes and hooks. */
type LimitSource = 'program' | 'handler';

const lastLimits = new WeakMap<object, Partial<Record<LimitSource, MetLimit>>>();

/** Keeps a message about a limit for the diagnosis of the speaker's container. */
export function recordLimit(speaker: Speaker, message: string): void {
  const { cgroup, limitNote, site } = speaker;
  if (cgroup === undefined || limitNote === undefined) return;
  const source: LimitSource = limitNote(message)[0] === 'handlerLimit' ? 'handler' : 'program';
  const limit: MetLimit = { message: message.replace(linePrefix, ''), at: site.clock, speaker };
  lastLimits.set(cgroup, { ...lastLimits.get(cgroup), [source]: limit });
}

/** Returns the last limit that was named in a container, unless that process still succeeded. */
export function lastLimitIn(container: object, source: LimitSource): MetLimit | undefined {
  const limit = lastLimits.get(container)?.[source];
  return limit?.speaker.exitCode === 0 ? undefined : limit;
}

/** The ways in which Kubarium's messages name a limit. */
const limitWording =
  /simulated in Kubarium|Kubarium(?:'s limit| (?:does not simulate|cannot|has no copy|simulates|reads|runs \S+ only))|(?:is|are) not simulated|^This simulated |^kubarium: /m;
const linePrefix = /^(?:kubarium: |[IWEF]\d{4} [^\]]*\] )/;
/** The most characters that are quoted on each side of that wording. */
const maxContext = 200;

/** Reports the first line of an error message that names a limit, if the program is in the background. */
export function noteLimit(speaker: Speaker, message: string): void {
  const { site, args, env, limitNote } = speaker;
  if (limitNote === undefined || !(message.includes('ubarium') || message.includes('simulated')))
    return;
  const found = limitWording.exec(message);
  // An error may quote the user's own words.
  if (found === null || [...args, ...Object.values(env)].some((word) => word.includes(found[0])))
    return;
  // The kubelet logs the output of a failed hook, which has had its own note.
  if (message.includes('Exec lifecycle hook')) return;
  const start = Math.max(message.lastIndexOf('\n', found.index) + 1, found.index - maxContext);
  const [line = ''] = message.slice(start, found.index + maxContext).split('\n');
  const quote = line.replace(linePrefix, '');
  const note = limitNote(quote);
  recordLimit(speaker, quote);
  site.report({
    type: 'console-note',
    id: note[0],
    text: formatNote(...note),
    quote,
  } satisfies ConsoleNoteRecord);
}
