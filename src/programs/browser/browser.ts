/** The web browser on the laptop. It shows one page at a time, each loaded by a process. */
import type { Machine, Process } from '../../host/index.ts';
import type { FormRequest } from '../../lib/web/html-form.ts';
import { CookieStore } from '../../shell/commands/net/cookie-store.ts';
import { parseUrl } from '../../lib/web/url.ts';
import { homeOf } from '../../host/files/home.ts';
import { pageLoad } from './page-load.ts';
import type { VisitRecord } from './record.ts';

/** A request to open a URL, or to submit a form to it. */
export interface VisitRequest extends FormRequest {
  /** Set if the URL comes from the browser's history. */
  readonly way?: 'back' | 'forward';
  /** Accepts the server's certificate without verifying it. */
  readonly isTrusted?: true;
  /** Set if a program opens the URL, and so brings the browser to the front. */
  readonly isFromProgram?: true;
}

const browsers = new WeakMap<Machine, Browser>();

/** Returns a machine's browser, which is created on first use. */
export function browserOf(machine: Machine): Browser {
  const browser = browsers.get(machine) ?? new Browser(machine);
  browsers.set(machine, browser);
  return browser;
}

class Browser {
  private readonly machine: Machine;
  /** Hosts whose certificates the user has accepted, until the machine is switched off. */
  private readonly trusted = new Set<string>();
  private readonly cookies: CookieStore;
  private loading: Process | undefined;

  constructor(machine: Machine) {
    this.machine = machine;
    this.cookies = new CookieStore(machine.site);
    machine.onHalt(() => {
      this.trusted.clear();
      this.cookies.endSession();
    });
  }

  /** Opens a URL, and cancels the page that is still loading. */
  visit(request: VisitRequest): void {
    const { url, way, isTrusted, isFromProgram } = request;
    const { machine } = this;
    if (!machine.isOn) return;
    this.loading?.kill('SIGKILL');
    const begun = {
      type: 'visit',
      state: 'begun',
      url,
      ...(isFromProgram && { isFromProgram }),
    } satisfies VisitRecord;
    machine.site.trace(way === undefined ? begun : { ...begun, way });
    const { host = '' } = parseUrl(url) ?? {};
    if (isTrusted === true) this.trusted.add(host);
    const home = homeOf(machine.description.role);
    this.loading = machine.spawn({
      program: pageLoad(request, this.cookies),
      args: ['/usr/lib/chromium/chromium', url, ...this.trusted],
      cwd: home,
      user: 'learner',
      env: { HOME: home, USER: 'learner' },
    });
  }
}
