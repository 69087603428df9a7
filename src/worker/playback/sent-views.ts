/** Remembers the views that a page has, so that an update holds only what differs from them. */
import type { Activity, ActivityChange, PodChange, PodView, ViewUpdate } from '../protocol.ts';

/** The number of remembered sentences at which all are forgotten. Only recent ones are extended. */
const maxSentences = 100;

const isSame = (a: unknown, b: unknown): boolean =>
  a === b || (typeof a === 'object' && JSON.stringify(a) === JSON.stringify(b));

export class SentViews {
  /** The last view of each object by uid, and of each machine by name. */
  private readonly views = new Map<string, object>();
  private readonly sentences = new Map<number, Activity>();

  /** Returns an update without unchanged views, and with only the changed fields of known Pods. */
  omitKnown(update: ViewUpdate): ViewUpdate {
    if (update.reset) this.views.clear();
    for (const uid of update.removed) this.views.delete(uid);
    let hasOtherWrites = false;
    const isChanged = (key: string, view: object): boolean => {
      const isKnown = isSame(this.replace(key, view), view);
      hasOtherWrites ||= isKnown;
      return !isKnown;
    };
    const machines = update.machines.filter((view) => isChanged(view.name, view));
    const owners = update.owners.filter((view) => isChanged(view.uid, view));
    const services = update.services.filter((view) => isChanged(view.uid, view));
    const pods: PodView[] = [];
    const podChanges: PodChange[] = [];
    for (const pod of update.pods) {
      const change = changeOf(this.replace(pod.uid, pod), pod);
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

  /** Stores a view, and returns the previous one. */
  private replace<View extends object>(key: string, view: View): View | undefined {
    const previous = this.views.get(key);
    this.views.set(key, view);
    return previous as View | undefined;
  }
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
