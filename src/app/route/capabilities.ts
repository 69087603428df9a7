/** Decides what this page may do. Features ask `can`, and never which kind of page they are in. */
import { type PageOptions, pageOptions } from './page-options.ts';

export interface Capabilities {
  /** Open the session that the address or the user names. Other pages are given their world. */
  readonly openSessions: boolean;
  /** Store the session, and what the learner has solved in it. */
  readonly save: boolean;
  readonly useStorage: boolean;
  /** Hand in the work that is shown, or try it again. */
  readonly handIn: boolean;
  /** Make someone's session the learner's own. A class or a host page would record its mark at once. */
  readonly adoptWork: boolean;
  readonly joinClass: boolean;
  /** Keep results and files for the learner. In a frame, the host page records them. */
  readonly keepResults: boolean;
  readonly importExams: boolean;
  /** Lead to other lessons and pages, and add entries to the browser's history. */
  readonly navigate: boolean;
  /** Open a lesson in this tab. A served cluster is shared, so its lessons open in another. */
  readonly leaveCluster: boolean;
  /** Choose and store the language, the theme and the layout. */
  readonly chooseSettings: boolean;
  /** Take the focus unasked, which would scroll a host page. */
  readonly takeFocus: boolean;
  /** Select objects and use terminals. */
  readonly interact: boolean;
  /** Scroll a view that does not fit. */
  readonly scroll: boolean;
  /** Ask the simulation questions. An audience window only receives updates. */
  readonly query: boolean;
  readonly sendVisitors: boolean;
  /** Fetch a real file that a command asked for. */
  readonly download: boolean;
  /** Install the service worker. The visitors of a host page did not ask to cache the app. */
  readonly cacheOffline: boolean;
}

export function capabilitiesOf(options: PageOptions): Capabilities {
  const { kind, isServed, hasClass, isReview, isFramed, embed } = options;
  const isWholePage = embed === undefined && kind !== 'figure';
  // A frame without `embed` shows the whole page, but its host can still cover it and steer clicks.
  const ownsWindow = isWholePage && !isFramed;
  const openSessions = kind === 'workspace' && !isServed;
  const save = openSessions && !isReview;
  const interact = kind === 'workspace' || kind === 'board';
  return {
    openSessions,
    save,
    useStorage: !isReview && kind !== 'figure',
    handIn: !isReview,
    adoptWork: openSessions && ownsWindow && !hasClass,
    joinClass: openSessions && hasClass,
    keepResults: isWholePage,
    importExams: ownsWindow,
    navigate: isWholePage,
    leaveCluster: !isServed,
    chooseSettings: isWholePage && interact,
    takeFocus: ownsWindow,
    interact,
    scroll: kind !== 'figure',
    query: kind !== 'audience',
    sendVisitors: kind === 'workspace',
    download: save && ownsWindow,
    cacheOffline: ownsWindow,
  };
}

export const can = capabilitiesOf(pageOptions);
