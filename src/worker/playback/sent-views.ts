/** Remembers the views that a page has, so that an update holds only what differs from them. */
import { isDeepEqual } from '../../api/equal.ts';
import type {
  Activity,
  ActivityChange,
  PodChange,
  PodView,
  TerminalText,
  ViewUpdate,
} from '../protocol.ts';

/** The number of remembered sentences at which all are forgotten. Only recent ones are extended. */
const maxSentences = 100;

/** The page shows at most this many sentences. */
const maxShownSentences = 200;

const isSame = (a: unknown, b: unknown): boolean =>
  a === b || (typeof a === 'object' && JSON.stringify(a) === JSON.stringify(b));

export class SentViews {
  /** The last view of each object, by uid. */
  private readonly objects = new Map<string, object>();
  /** The list that each object is in. On another branch, its uid may belong to another kind. */
  private readonly lists = new Map<string, string>();
  private readonly machines = new Map<string, object>();
  private readonly hollowNodes = new Map<string, object>();
  private readonly terminals = new Set<string>();
  /** The page's whole state, if the last update was a jump. */
  private jumpedTo: ViewUpdate | undefined;
  private readonly sentences = new Map<number, Activity>();

  /** Returns an update without unchanged views, and with only the changed fields of known Pods. */
  omitKnown(update: ViewUpdate): ViewUpdate {
    const { objects, hollowNodes, terminals } = this;
    this.jumpedTo = undefined;
    if (update.reset)
      for (const known of [objects, this.lists, this.machines, hollowNodes, terminals])
        known.clear();
    for (const uid of update.removed) for (const known of [objects, this.lists]) known.delete(uid);
    for (const name of update.removedMachines ?? []) this.machines.delete(name);
    for (const [uid, list] of listsOf(update)) this.lists.set(uid, list);
    for (const card of update.cards ?? []) objects.set(card.uid, card);
    for (const node of update.hollowNodes ?? []) hollowNodes.set(node.name, node);
    for (const { terminal, isClosed } of update.terminals) {
      if (isClosed) terminals.delete(terminal);
      else terminals.add(terminal);
    }
    let hasOtherWrites = false;
    const isChanged = (known: Map<string, object>, key: string, view: object): boolean => {
      const isKnown = isSame(replace(known, key, view), view);
      hasOtherWrites ||= isKnown;
      return !isKnown;
    };
    const machines = update.machines.filter((view) => isChanged(this.machines, view.name, view));
    const owners = update.owners.filter((view) => isChanged(objects, view.uid, view));
    const services = update.services.filter((view) => isChanged(objects, view.uid, view));
    const pods: PodView[] = [];
    const podChanges: PodChange[] = [];
    for (const pod of update.pods) {
      const change = changeOf(replace(objects, pod.uid, pod), pod);
      if (change === undefined) pods.push(pod);
      else if (Object.keys(change).length > 0) podChanges.push({ uid: pod.uid, ...change });
      else hasOtherWrites = true;
    }
    return {
      ...update,
      ...{ machines, pods, owners, services },
      ...this.omitKnownSentences(update),
      ...(podChanges.length > 0 && { podChanges }),
      ...(hasOtherWrites && { hasOtherWrites: true }),
    };
  }

  /** Returns the update that takes the page to the whole state of another time. */
  jumpTo(whole: ViewUpdate): ViewUpdate {
    const { objects, jumpedTo: before } = this;
    const { now, flights, ticks, pods, owners, services, cards = [], hollowNodes = [] } = whole;
    const names = new Set(hollowNodes.map(({ name }) => name));
    // Only a reset can remove a hollow node.
    if ([...this.hollowNodes.keys()].some((name) => !names.has(name))) return this.omitKnown(whole);
    const lists = new Map(listsOf(whole));
    const isMoved = (uid: string): boolean => this.lists.get(uid) !== lists.get(uid);
    const isOther = (view: { readonly uid: string }): boolean => objects.get(view.uid) !== view;
    const otherCards = cards.filter((view) => !isSame(objects.get(view.uid), view));
    const otherNodes = hollowNodes.filter((view) => !isSame(this.hollowNodes.get(view.name), view));
    const removedMachines = [...this.machines.keys()].filter(
      (name) => !whole.machines.some((view) => view.name === name),
    );
    const order = [...lists.keys()];
    const changes = this.omitKnown({
      ...(order.some(isMoved) && { order }),
      ...{ now, reset: false, flights, ticks },
      machines: whole.machines.filter((view) => this.machines.get(view.name) !== view),
      ...(removedMachines.length > 0 && { removedMachines }),
      pods: pods.filter(isOther),
      owners: owners.filter(isOther),
      services: services.filter(isOther),
      ...(otherCards.length > 0 && { cards: otherCards }),
      ...(otherNodes.length > 0 && { hollowNodes: otherNodes }),
      removed: [...objects.keys()].filter(isMoved),
      terminals: this.changedTerminals(whole),
    });
    this.sentences.clear();
    this.jumpedTo = whole;
    return { ...changes, ...changedPanes(before, whole), isJump: true };
  }

  private changedTerminals({ terminals }: ViewUpdate): TerminalText[] {
    const known = this.jumpedTo?.terminals ?? [];
    const closed = [...this.terminals]
      .filter((name) => !terminals.some(({ terminal }) => terminal === name))
      .map((terminal): TerminalText => ({ terminal, text: '', isAtPrompt: false, isClosed: true }));
    return [
      ...closed,
      ...terminals.filter((view) => !known.some((each) => isDeepEqual(each, view))),
    ];
  }

  /** Reduces each extended sentence to its changed fields, which is mostly its count. */
  private omitKnownSentences({ reset, story: all }: ViewUpdate): Partial<ViewUpdate> {
    const { sentences } = this;
    if (reset || sentences.size >= maxSentences) sentences.clear();
    if (all === undefined) return {};
    const story: Activity[] = [];
    const storyChanges: ActivityChange[] = [];
    for (const activity of all) {
      const change = changeOf(sentences.get(activity.id), activity);
      sentences.set(activity.id, activity);
      if (change === undefined) story.push(activity);
      else storyChanges.push({ id: activity.id, ...change });
    }
    return { story, ...(storyChanges.length > 0 && { storyChanges }) };
  }
}

const objectLists = ['pods', 'owners', 'services', 'cards'] as const;

/** Returns the uid of each object in an update, and the list that has it. */
const listsOf = (update: ViewUpdate): (readonly [string, string])[] =>
  objectLists.flatMap((list) => (update[list] ?? []).map(({ uid }) => [uid, list] as const));

/** Stores a view, and returns the previous one. */
function replace<View extends object>(
  known: Map<string, object>,
  key: string,
  view: View,
): View | undefined {
  const previous = known.get(key);
  known.set(key, view);
  return previous as View | undefined;
}

/** Returns the parts that a jump replaces as a whole, without those that are known to be unchanged. */
function changedPanes(before: ViewUpdate | undefined, after: ViewUpdate): Partial<ViewUpdate> {
  const { story = [], openFiles = [], notSimulated = [], browser = {}, traffic, lesson } = after;
  const differs = (part: keyof ViewUpdate): boolean =>
    !before || !isDeepEqual(before[part], after[part]);
  const noTraffic = { streams: [], buckets: [], requests: [], failures: [] };
  return {
    ...(differs('story') && { story: story.slice(-maxShownSentences) }),
    ...(differs('openFiles') && { openFiles }),
    ...(differs('notSimulated') && { notSimulated }),
    ...(differs('browser') && { browser }),
    ...(differs('traffic') && { traffic: { ...noTraffic, ...traffic } }),
    ...(differs('lesson') && lesson && { lesson }),
  };
}

/** Returns a view's changed fields, or undefined if it is new or has lost a field. */
function changeOf<View extends object>(
  before: View | undefined,
  after: View,
): Partial<View> | undefined {
  if (before === undefined || Object.keys(before).some((field) => !(field in after))) return;
  const changed = Object.entries(after).filter(
    ([field, value]) => !isSame(before[field as keyof View], value),
  );
  return Object.fromEntries(changed) as Partial<View>;
}
