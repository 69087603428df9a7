/** Reads the views that have changed from an observer, without consuming the page's updates. */
import type { Progress } from '../../lesson/progress/progress.ts';
import type { VisitorRequest } from '../../lib/traffic/visitors.ts';
import type { Observer } from '../../views/observer/observer.ts';
import { ViewChanges } from '../../views/observer/view-changes.ts';
import type { LatestRequests } from '../../views/traffic/traffic-observer.ts';
import { CellWriter } from './cell-writer.ts';
import type { CellChange } from './cells.ts';

/** A terminal's text is stored in one piece again when it has this many. */
const maxTextPieces = 1_000;
/** The number of remembered routes at which all are forgotten. */
const maxRoutes = 500;
/** An estimate of a request's memory without its route. */
const requestBytes = 170;

export class ViewCapture {
  readonly changes = new ViewChanges();
  private readonly observer: Observer;
  private readonly writer = new CellWriter();
  /** How many requests of each list have been read. */
  private readonly counts = { requests: 0, failures: 0 };
  /** Most requests take one of a few routes, and share its calls. By their JSON. */
  private readonly routes = new Map<string, VisitorRequest['calls']>();

  constructor(observer: Observer) {
    this.observer = observer;
    observer.reportChangesTo(this.changes);
  }

  /** Returns the changes since the last call. The first call returns all views. */
  read(lesson: Progress | undefined): readonly CellChange[] {
    const { observer, writer, changes } = this;
    for (const uid of changes.objects) writer.set('object', uid, observer.objectViews.viewOf(uid));
    for (const name of changes.machines) writer.set('machine', name, observer.machineViewOf(name));
    for (const name of changes.hollowNodes)
      writer.set('hollowNode', name, observer.hollow?.viewOf(name));
    for (const [name, printed] of changes.terminals) this.readTerminal(name, printed);
    for (const part of changes.parts) {
      if (part === 'story') writer.setAll('sentence', observer.narrator.all, ({ id }) => id);
      else if (part === 'traffic') this.readTraffic();
      else writer.set('pane', part, observer.paneView(part));
    }
    writer.set('lesson', '', lesson?.unverifiedView());
    changes.clear();
    return writer.drain();
  }

  private readTerminal(terminal: string, printed: string | undefined): void {
    const { writer } = this;
    const found = this.observer.terminals.find(terminal);
    if (found === undefined) {
      writer.trim('text', terminal, 0);
      return writer.set('terminal', terminal);
    }
    const { text: whole, ...view } = found;
    const isAppended =
      printed !== undefined &&
      writer.trim('text', terminal, whole.length - printed.length) < maxTextPieces;
    if (!isAppended) writer.trim('text', terminal, 0);
    // A slice of a string would keep the whole of that string in memory.
    const text = structuredClone(isAppended ? printed : whole);
    const { length } = text;
    writer.append('text', terminal, { terminal, text }, { length, bytes: 2 * length });
    writer.set('terminal', terminal, { ...view, length: whole.length });
  }

  private readTraffic(): void {
    const { streams, count, buckets, ended, failed } = this.observer.traffic;
    this.writer.set('streams', '', [...streams.values()]);
    if (streams.size > 0) this.writer.set('count', '', count);
    this.writer.setAll('bucket', buckets, ({ from }) => from);
    this.readRequests('requests', ended);
    this.readRequests('failures', failed);
  }

  private readRequests(part: 'requests' | 'failures', { list, count }: LatestRequests): void {
    const { routes, writer, counts } = this;
    const length = Math.min(list.length, count - counts[part]);
    counts[part] = count;
    if (routes.size >= maxRoutes) routes.clear();
    let bytes = length * requestBytes;
    const requests = list.slice(list.length - length).map((request) => {
      const json = JSON.stringify(request.calls);
      const calls = routes.get(json);
      if (calls !== undefined) return Object.assign({}, request, { calls });
      routes.set(json, request.calls);
      bytes += 2 * json.length;
      return request;
    });
    writer.append(part, '', requests, { length, bytes });
    writer.trim(part, '', list.length);
  }
}
