/** Derives the state of the laptop's web browser from the trace. */
import type { TraceEntry } from '../../kernel/index.ts';
import { visitOf, type VisitRecord } from '../../programs/browser/record.ts';
import type { RequestHop, BrowserView, PageProblem, PageView } from '../queries/browser-view.ts';
import { contentOf, partViews } from './page-content.ts';
import { type PodLookup, RequestRoute } from './request-route.ts';

/** The browser's history, for Back and Forward. */
class BrowserHistory {
  private addresses: string[] = [];
  private at = -1;

  /** Navigates. A new address drops the forward history; a reload changes nothing. */
  go(url: string, direction: 'back' | 'forward' | undefined): void {
    if (direction === 'back' && this.at > 0) this.at -= 1;
    else if (direction === 'forward' && this.at < this.addresses.length - 1) this.at += 1;
    else if (url !== this.addresses[this.at]) {
      this.at += 1;
      this.addresses = [...this.addresses.slice(0, this.at), url];
    }
  }

  /** Replaces the current address with the final one, after redirects. */
  replace(url: string): void {
    this.addresses[this.at] = url;
  }

  get neighbors(): { readonly back?: string; readonly forward?: string } {
    const back = this.addresses[this.at - 1];
    const forward = this.addresses[this.at + 1];
    return {
      ...(back === undefined ? {} : { back }),
      ...(forward === undefined ? {} : { forward }),
    };
  }
}

export class BrowserObserver {
  private readonly route: RequestRoute;
  private readonly history = new BrowserHistory();
  private loading: BrowserView['loading'];
  private page: PageView | undefined;
  private openedAt: number | undefined;
  private isChanged = false;

  constructor(podIn: PodLookup) {
    this.route = new RequestRoute(podIn);
  }

  /** The machines and Pods that the current request has reached so far. */
  get requestHops(): readonly RequestHop[] {
    return this.route.hops;
  }

  take(entry: TraceEntry): void {
    this.route.take(entry);
    const record = visitOf(entry);
    if (record === undefined) return;
    this.isChanged = true;
    this.visit(entry.at, record);
  }

  /** Returns the whole browser view, or nothing if it is unchanged since the last update. */
  update(reset: boolean): { readonly browser?: BrowserView } {
    const shouldSend = this.isChanged || (reset && (this.loading ?? this.page) !== undefined);
    this.isChanged = false;
    return shouldSend ? this.view : {};
  }

  get view(): { readonly browser: BrowserView } {
    const { loading, page, history, openedAt } = this;
    return {
      browser: {
        ...(loading === undefined ? {} : { loading }),
        ...(page === undefined ? {} : { page }),
        ...(openedAt === undefined ? {} : { openedAt }),
        ...history.neighbors,
      },
    };
  }

  private visit(at: number, record: VisitRecord): void {
    const { url } = record;
    switch (record.state) {
      case 'begun':
        this.history.go(url, record.way);
        if (record.isFromProgram) this.openedAt = at;
        this.loading = { url, since: at };
        return this.route.reset();
      case 'asked':
        return this.route.follow(record);
      case 'answered':
        return this.route.stopFollowing();
      case 'loaded':
        return this.finishLoading(at, record);
      case 'failed':
        this.fail(url, at, record.problem);
    }
  }

  private finishLoading(at: number, record: VisitRecord & { state: 'loaded' }): void {
    const { url, status, page, parts } = record;
    const by = this.route.hops;
    this.show({ url, at, status, content: contentOf(page), parts: partViews(parts), by });
  }

  private fail(url: string, at: number, problem: PageProblem): void {
    this.show({ url, at, problem, by: this.route.hops });
  }

  private show(page: PageView): void {
    this.page = page;
    this.loading = undefined;
    this.history.replace(page.url);
    this.route.reset();
  }
}
