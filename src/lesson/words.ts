/** What a lesson says, in one language: parsed from its Markdown, everything by id. */

/** A piece of a sentence. */
export type Span =
  | string
  /** With `term`, it introduces that term of the glossary. */
  | { readonly strong: string; readonly term?: string }
  | { readonly emphasis: string }
  | { readonly code: string }
  /** `app=web`: it has the colour that the label has in the cluster view. */
  | { readonly label: string }
  /** The first use of a glossary term in a text, as it is written there. */
  | { readonly mention: string; readonly term: string }
  /** `href` always starts with `https://`. */
  | { readonly link: string; readonly href: string };

/** A part of a text. Names of objects stand in braces, `{stray}`, except in a listing. */
export type Block =
  /** A paragraph. */
  | { readonly text: readonly Span[] }
  | { readonly list: readonly (readonly Span[])[]; readonly isOrdered?: true }
  /** Code that is shown and is not a button. */
  | { readonly listing: string; readonly language: 'yaml' | 'sh' | 'text' }
  /** A button that types a command. */
  | { readonly command: string }
  /** A button that causes a fault, in the words of `faultOf`: `power-off {home}`. */
  | { readonly fault: string }
  /** A button that opens an address in the laptop's browser. */
  | { readonly visit: string };

/** A glossary entry in one language. */
export interface Term {
  readonly name: string;
  /** One sentence of plain text. */
  readonly definition: string;
}

/** The end of a lesson, and its part of the cheat sheet. */
export interface Recap {
  /** All of it, as it is shown. */
  readonly blocks: readonly Block[];
  /** The lines of its `sh` listings, each split from its comment. */
  readonly commands: readonly { readonly command: string; readonly comment: string }[];
}

export interface LessonWords {
  readonly title: string;
  /** One sentence on what it is about. */
  readonly about: string;
  readonly steps: Readonly<Record<string, StepWords>>;
  /** What one has seen, when the last step is solved. */
  readonly end: readonly Block[];
  readonly recap?: Recap;
  /** The glossary terms that its spans refer to, by id. */
  readonly terms?: Readonly<Record<string, Term>>;
}

export interface StepWords {
  /** What to do, before anything is done. */
  readonly task: readonly Block[];
  readonly predict?: {
    readonly question: readonly Span[];
    readonly options: Readonly<Record<string, readonly Span[]>>;
  };
  readonly goals: Readonly<Record<string, readonly Span[]>>;
  /** Why a goal is not met, in the author's own words: `{actual}` and `{want}` are its shortfall's. */
  readonly fails: Readonly<Record<string, readonly Span[]>>;
  readonly hints: Readonly<Record<string, readonly Block[]>>;
  readonly quiz?: QuizWords;
  /** Of a question-only step, by id. */
  readonly questions?: Readonly<Record<string, QuizWords>>;
  /** What a cue shows, for those who do not see it move. */
  readonly cues: Readonly<Record<string, readonly Span[]>>;
  /** For whoever presents it, not for the audience: of the step (by its id), a goal or a cue. */
  readonly notes: Readonly<Record<string, readonly Block[]>>;
  /** When the step is solved: what the cluster did, and why. */
  readonly done: readonly Block[];
}

export interface QuizWords {
  readonly question: readonly Span[];
  /** Of `match`, the partners, too. */
  readonly options: Readonly<Record<string, readonly Span[]>>;
  /** What is said to whoever chose an option. */
  readonly feedback: Readonly<Record<string, readonly Span[]>>;
}
