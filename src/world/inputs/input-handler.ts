/**
 * Applies the learner's inputs to one machine. Inputs arrive as external events, so they are part
 * of history.
 */
import { extras } from '#extras';
import { restoreFiles } from '../../lib/import/stored-files.ts';
import { type Machine, editorOf } from '../../host/index.ts';
import { runtimeOf } from '../../host/runtime/index.ts';
import { type PublishedEvent, publishedOf } from '../../host/runtime/published.ts';
import { type Site, assert } from '../../kernel/index.ts';
import { addStandIns } from './add-stand-ins.ts';
import { applyHold } from './apply-hold.ts';
import type { ApiPort } from './api-port.ts';
import { terminalName } from '../../lib/terminal/terminal-name.ts';
import { LoginTerminals } from './login-terminals.ts';
import { browserOf } from '../../programs/browser/browser.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import { homeOf } from '../../host/files/home.ts';
import { ScriptRuns } from './script-runs.ts';
import { writeHomeFiles } from './home-files.ts';
import type { Fault, Input } from './input.ts';
import type { VisitorEvent, Visitors } from '../visitors/visitors.ts';
import { sendGoalRequest } from './send-goal-request.ts';
import { writeFileState } from '../../host/files/users-files.ts';

/** The handler's receiver address on every site. The network card has the first. */
export const inputAddress = 2;

export type ExternalEvent =
  | PublishedEvent
  | VisitorEvent
  | { readonly type: 'boot' }
  | { readonly type: 'input'; readonly input: Input };

/** The faults that can be injected into a machine's network card. */
export interface Cable {
  /** The names of the machines that it is partitioned from. */
  readonly blocked: Set<string>;
  cut(isCut: boolean): void;
}

/** The terminal that the page opens with, on the workstation. */
export const mainTerminal = terminalName(1);

export class InputHandler {
  private readonly machine: Machine;
  private readonly site: Site;
  private readonly cable: Cable;
  private readonly api: ApiPort | undefined;
  private readonly visitors: Visitors;
  private readonly scripts: ScriptRuns;
  private readonly terminals: LoginTerminals;

  constructor(machine: Machine, cable: Cable, api: ApiPort | undefined, visitors: Visitors) {
    this.machine = machine;
    this.site = machine.site;
    this.cable = cable;
    this.api = api;
    this.visitors = visitors;
    this.scripts = new ScriptRuns(machine);
    this.terminals = new LoginTerminals(machine);
    const address = this.site.register(this);
    assert(address === inputAddress, 'the input handler must be the second receiver of its site');
    machine.onBoot(() => {
      if (machine.description.role === 'workstation') this.terminals.open(mainTerminal);
    });
    machine.onHalt(() => this.terminals.closeAll());
  }

  receive(event: ExternalEvent): void {
    if (event.type === 'boot') return this.machine.switchOn();
    if (event.type === 'published') return publishedOf(this.machine)?.receive(event);
    if (event.type === 'visitor') return this.visitors.receive(event);
    const { input } = event;
    switch (input.type) {
      case 'line':
      case 'interrupt':
      case 'end-of-file':
      case 'resize':
        return this.terminals.receive(input);
      case 'file':
        return this.machine.usersFiles.attribute(input.attributes ? 'command' : 'editor', () =>
          this.save(input),
        );
      case 'files':
        return this.machine.usersFiles.attribute('import', () => this.copy(input));
      case 'download':
        return this.machine.downloads.add(input.url, input.text);
      case 'revision':
        this.machine.revision = Math.max(this.machine.revision, input.revision);
        return;
      case 'stand-ins':
        return addStandIns(this.machine, input);
      case 'assumptions':
        return extras().setAssumptions(this.machine, input);
      case 'edited':
        if (input.machine === this.machine.name)
          editorOf(this.machine, input.path, input.pid)?.requests.push(input);
        return;
      case 'fault':
        return this.fault(input.fault);
      case 'visit':
        return browserOf(this.machine).visit(input);
      case 'goal-request':
        return sendGoalRequest(this.machine, input);
      case 'visitors': {
        const problem = this.visitors.apply(input);
        if (problem) showNote(this.machine, 'invalidVisitors', { problem });
        return;
      }
      case 'script':
        return this.scripts.start(input);
      case 'interrupt-script':
        return this.scripts.interrupt(input.run);
      case 'api':
        this.api?.receive(input.client, input.message);
    }
  }

  private save({ path, text, keepsBackup, attributes }: Input & { type: 'file' }): void {
    const { files, description } = this.machine;
    const at = path.startsWith('/') ? path : `${homeOf(description.role)}/${path}`;
    files.makeDirectory(at.slice(0, at.lastIndexOf('/')) || '/');
    const old = keepsBackup === true ? files.read(at) : undefined;
    if (old !== undefined && old !== text) files.write(`${at}.bak`, old);
    if (attributes === undefined) files.write(at, text);
    else writeFileState(files, at, { text, attributes });
    this.site.trace({ type: 'saved', path: at, bytes: text.length });
  }

  private copy(input: Input & { type: 'files' }): void {
    const files = restoreFiles(input.files);
    const home = homeOf(this.machine.description.role);
    writeHomeFiles(this.machine.files, home, files);
    for (const { path, text } of files)
      this.site.trace({ type: 'saved', path: `${home}/${path}`, bytes: text.length });
  }

  private fault(fault: Fault): void {
    const { machine } = this;
    if ('machine' in fault && fault.machine !== machine.name) return this.fleetFault(fault);
    if ('machine' in fault && machine.description.isManaged)
      return showNote(machine, 'managedMachine', { machine: machine.name });
    if ('machine' in fault && !machine.exists)
      return showNote(machine, 'absentMachine', { machine: machine.name });
    switch (fault.do) {
      case 'power-off':
        this.traceFault(`power off ${machine.name}`);
        return machine.switchOff();
      case 'power-on':
        this.traceFault(`power on ${machine.name}`);
        return machine.powerUp();
      case 'cut-cable':
      case 'mend-cable':
        this.traceFault(
          `${fault.do === 'cut-cable' ? 'cut' : 'mend'} the cable of ${machine.name}`,
        );
        return this.cable.cut(fault.do === 'cut-cable');
      case 'partition':
        this.traceFault(`part ${machine.name} from ${fault.other}`);
        this.cable.blocked.add(fault.other);
        return;
      case 'reunite':
        this.traceFault(`reunite ${machine.name} with ${fault.other}`);
        this.cable.blocked.delete(fault.other);
        return;
      case 'slow-disk':
      case 'mend-disk':
        machine.fsyncMs = 'fsyncMs' in fault && fault.fsyncMs > 1 ? Number(fault.fsyncMs) : 1;
        return this.traceFault(`the disk of ${machine.name} takes ${machine.fsyncMs} ms to write`);
      case 'kill-process':
        this.traceFault(`kill -9 ${fault.pid} on ${machine.name}`);
        machine.processes.get(fault.pid)?.kill('SIGKILL');
        return;
      case 'stop-unit':
      case 'start-unit':
        return this.unit(fault.do === 'stop-unit' ? 'stop' : 'start', fault.unit);
      case 'hold':
      case 'step':
      case 'release':
        return applyHold(machine, fault);
      case 'kill-pause':
      case 'kill-container':
        return this.killInPod(fault);
    }
  }

  /** Applies a fault of a hollow node, or this machine's part of a fault of a zone. */
  private fleetFault(fault: Fault & { machine: string }): void {
    const { do: what, machine: target } = fault;
    const { hollowPower, name } = this.machine;
    if (what !== 'power-off' && what !== 'power-on') return hollowPower?.onOtherFault?.(fault);
    if (hollowPower === undefined) return this.fault({ do: what, machine: name });
    this.traceFault(`${what.replace('-', ' ')} ${target}`);
    hollowPower.set(target, what === 'power-on');
  }

  private unit(verb: string, unit: string): void {
    const program = this.machine.programs.get('systemctl');
    if (program === undefined || !this.machine.isOn) return;
    this.traceFault(`systemctl ${verb} ${unit} on ${this.machine.name}`);
    this.machine.spawn({ program, args: ['systemctl', verb, unit] });
  }

  private killInPod(fault: Fault & { do: 'kill-pause' | 'kill-container' }): void {
    if (fault.cluster !== undefined && fault.cluster !== this.machine.description.cluster) return;
    const runtime = runtimeOf(this.machine);
    if (runtime === undefined) return this.machine.hollowPower?.onOtherFault?.(fault);
    const isOfPod = (config: { namespace: string; name: string }) =>
      config.namespace === fault.namespace && config.name === fault.pod;
    if (fault.do === 'kill-pause') {
      for (const sandbox of runtime.sandboxes.values()) {
        if (!isOfPod(sandbox.config) || sandbox.pause?.isRunning !== true) continue;
        this.traceFault(`kill the pause process of ${fault.pod}`);
        sandbox.pause.kill('SIGKILL');
        return;
      }
      return;
    }
    for (const container of runtime.containers.values()) {
      if (!isOfPod(container.sandbox.config) || container.config.name !== fault.container) continue;
      if (container.process === undefined || !container.process.isRunning) continue;
      this.traceFault(`kill container ${fault.container} of ${fault.pod}`);
      container.process.kill('SIGKILL');
      return;
    }
  }

  private traceFault(what: string): void {
    this.site.trace({ type: 'fault', what });
  }
}
