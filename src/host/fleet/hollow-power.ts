/**
 * The power switches of the hollow nodes. They belong to the machine that hosts these nodes, so a
 * node stays off when their program restarts.
 */
import { type Fleet, hollowNodesOf } from './fleet.ts';
import type { Site } from '../../kernel/index.ts';
import { currentCommand, reportChange } from '../processes/command-tracer.ts';

/** A fault that needs a machine or a process, with its target. */
export type OtherFault = { readonly do: string } & (
  | { readonly machine: string }
  | { readonly namespace: string; readonly pod: string }
);

export class HollowPower {
  /** Called when a node has been switched. The program of the hollow nodes sets this. */
  onChange: ((node: string, isOn: boolean) => void) | undefined;
  /** Called for any other fault of a hollow node, a zone or a Pod. The program sets this too. */
  onOtherFault: ((fault: OtherFault) => void) | undefined;
  private readonly site: Site;
  private readonly fleet: Fleet;
  private readonly off = new Set<string>();
  private readonly lostAt = new Map<string, number>();

  constructor(site: Site, fleet: Fleet) {
    this.site = site;
    this.fleet = fleet;
  }

  get isAnyOff(): boolean {
    return this.off.size > 0;
  }

  /** Whether a node, or any hollow node of a zone, is on. */
  isOn(target: string): boolean {
    const nodes = this.fleet.zones.includes(target) ? this.nodesOf(target) : [target];
    return nodes.some((node) => !this.off.has(node));
  }

  /** Returns when a node was last powered off, in ms since 1970, or 0. */
  poweredOffAt(node: string): number {
    return this.lostAt.get(node) ?? 0;
  }

  /** Switches a node, or all hollow nodes of a zone. */
  set(target: string, isOn: boolean): void {
    const nodes = this.nodesOf(target).filter((node) => this.off.has(node) === isOn);
    if (nodes.length === 0) return;
    reportChange();
    this.site.trace({ type: 'hollow-power', target, nodes, isOn });
    for (const node of nodes) {
      if (isOn) this.off.delete(node);
      else {
        this.off.add(node);
        this.lostAt.set(node, this.site.clock);
      }
      this.onChange?.(node, isOn);
    }
  }

  /** Performs an IPMI command. A hollow node has nothing to shut down, so `soft` is `off`. */
  command(target: string, verb: string): { isDone: boolean; isOn: boolean } {
    const isDone = verb === 'status' || verb === 'on' || verb === 'off' || this.isOn(target);
    if (isDone && verb !== 'status') {
      this.site.trace({
        type: 'fault',
        what: `power ${verb === 'soft' ? 'off' : verb} ${target}`,
        by: { command: currentCommand() },
      });
      if (verb !== 'on') this.set(target, false);
      if (verb !== 'off' && verb !== 'soft') this.set(target, true);
    }
    return { isDone, isOn: this.isOn(target) };
  }

  private nodesOf(target: string): string[] {
    return hollowNodesOf(this.fleet)
      .filter(({ name, zone }) => name === target || zone === target)
      .map(({ name }) => name);
  }
}
