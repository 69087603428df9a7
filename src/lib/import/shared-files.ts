/** Which imported files a link, an export or a hand-in contains. The page and its worker share these. */
import { isObject } from '../json.ts';

export interface SharedFile {
  /** In the home folder. */
  readonly path: string;
  readonly isIgnored: boolean;
  /** Whether a command has read it, the user has edited it, or a lesson's goal looks at it. */
  readonly isUsed: boolean;
  /** A `placeholder` has the file's name, and at most the names of its settings. */
  readonly form: 'included' | 'placeholder' | 'left-out';
}

export interface FileChoice {
  /** The user's decisions, by path. Any other file is included if it is used and not ignored. */
  readonly chosen?: Readonly<Record<string, boolean>>;
  /** For a backup, and for work that is marked: includes the further files without which its replay would end differently. */
  readonly isExact?: boolean;
  /** The paths that each lesson's goals look at. In a lesson that is missing here, that may be any path. */
  readonly watched?: Readonly<Record<string, readonly string[]>>;
}

export interface SharedDocument<Document> {
  readonly document: Document;
  readonly files: readonly SharedFile[];
  /** The commands that fail, and the objects and files that are missing, without what was left out. */
  readonly affected: readonly string[];
}

/** Returns a copy of a JSON value in which each session is replaced, the nested ones first. */
export function mapSessions<Document>(value: Document, map: (session: object) => object): Document {
  if (Array.isArray(value)) return value.map((each: unknown) => mapSessions(each, map)) as Document;
  if (!isObject(value)) return value;
  const isSession = value['format'] === 'kubarium-session';
  const copy = Object.fromEntries(
    Object.entries(value).map(([key, each]) => [
      key,
      // These are large, and have no sessions.
      isSession && /^(inputs|record)$/.test(key) ? each : mapSessions(each, map),
    ]),
  );
  return (isSession ? map(copy) : copy) as Document;
}

type Moves = readonly { readonly at: number; readonly move?: { readonly do: string } }[];

interface History {
  readonly inputs?: readonly { readonly at: number; readonly input?: { readonly type: string } }[];
  readonly moves?: Moves;
  readonly lesson?: { readonly moves: Moves };
  readonly branches?: readonly History[];
}

/** Whether the user has brought files to a session. Those that a lesson's working cluster got back do not count. */
export function hasImports({ inputs = [], lesson, moves, branches = [] }: History): boolean {
  const restored = (moves ?? lesson?.moves)?.findLast(({ move }) => move?.do === 'restore');
  return (
    inputs.some(({ at, input }) => input?.type === 'files' && at > (restored?.at ?? -1)) ||
    branches.some(hasImports)
  );
}
