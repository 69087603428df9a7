/** The address's query, which is parsed once: it cannot change without a new page. */

export interface PageOptions {
  /**
   * `audience` mirrors a presenter's page, `handout` plays a lesson to print it, `figure` is a
   * picture with buttons in another page, and `board` is the teacher's board of a class.
   */
  readonly kind: 'workspace' | 'audience' | 'handout' | 'figure' | 'board';
  /** Whether the world runs in `kubarium serve`. */
  readonly isServed: boolean;
  /** Whether the page comes from `kubarium classroom`. */
  readonly hasClass: boolean;
  /** Whether this is the frame in which a teacher looks at a learner's session. */
  readonly isReview: boolean;
  /** Whether the host page will open a saved session, so that the first step may not be the learner's. */
  readonly hostResumes: boolean;
  /** Whether the query asks for nothing in particular, so that a first visit gets the demo. */
  readonly isPlain: boolean;
  /** Whether the page is in another page's frame, with or without `embed`. */
  readonly isFramed: boolean;
  /** The origin of the page that embeds this one. It may be empty. */
  readonly embed: string | undefined;
  /** The name of the presenter's channel. */
  readonly audience: string | undefined;
  /** The learner whose copy the board shows. */
  readonly board: string | undefined;
  readonly profile: string | undefined;
  readonly world: string | undefined;
  readonly view: string | undefined;
  readonly pack: string | undefined;
  readonly theme: string | undefined;
  readonly language: string | undefined;
  readonly fixture: string | undefined;
}

const KINDS = ['audience', 'handout', 'figure', 'board'] as const;
const REQUESTS = [
  'empty',
  'world',
  'view',
  'embed',
  'class',
  'review',
  'pack',
  'profile',
  'fixture',
];

export function parsePageOptions(search: string, isFramed = false): PageOptions {
  const query = new URLSearchParams(search);
  const get = (name: string): string | undefined => query.get(name) ?? undefined;
  return {
    kind: KINDS.find((kind) => query.has(kind)) ?? 'workspace',
    isServed: query.has('served'),
    hasClass: query.has('class'),
    isReview: query.has('review'),
    hostResumes: query.has('resume'),
    isPlain: !REQUESTS.some((name) => query.has(name)),
    isFramed,
    embed: get('embed'),
    audience: get('audience'),
    board: get('board'),
    profile: get('profile'),
    world: get('world'),
    view: get('view'),
    pack: get('pack') || undefined,
    theme: get('theme'),
    language: get('lang'),
    fixture: get('fixture'),
  };
}

export const pageOptions = parsePageOptions(
  globalThis.location?.search ?? '',
  globalThis.top !== globalThis.window,
);
