/** Tracks the held components and their queues. */
import type { HoldReport, Ms } from '../../kernel/index.ts';
import { type HoldView, machineOfKubelet, schedulerComponent } from '../../lib/holds.ts';
import type { MachineView } from '../machine-views.ts';

export class HoldObserver {
  /** By cluster and component, in the order in which they were held. */
  private readonly holds = new Map<string, HoldView>();

  get all(): readonly HoldView[] {
    return [...this.holds.values()];
  }

  /** Returns the holds of one cluster. Without a name, returns all. */
  inCluster(name: string | undefined): readonly HoldView[] {
    return this.all.filter(({ cluster }) => name === undefined || cluster === name);
  }

  take(at: Ms, report: HoldReport, cluster: string | undefined): void {
    const { component, machine, isHeld, queue } = report;
    const key = `${cluster ?? ''} ${component}`;
    if (!isHeld) return void this.holds.delete(key);
    const known = this.holds.get(key);
    // Machines on which it does not run report the hold too.
    if (queue === undefined && known !== undefined && known.machine !== machine) return;
    const taken = report.taken === undefined ? known?.taken : { item: report.taken, at };
    this.holds.set(key, {
      component,
      ...(cluster !== undefined && { cluster }),
      ...(queue ? { ...queue, machine } : { size: 0, items: [] }),
      ...(taken && { taken }),
    });
  }

  /** Marks a machine's held daemons. The laptop gets the list of all holds. */
  addTo(view: MachineView): MachineView {
    if (this.holds.size === 0) return view;
    if (view.role === 'workstation') return { ...view, holds: this.all };
    const held = this.all.flatMap(({ machine, component }) =>
      machine === view.name ? daemonOf(component) : [],
    );
    const components = view.components.map((each) =>
      held.includes(each.name) ? { ...each, isHeld: true as const } : each,
    );
    return { ...view, components };
  }
}

function daemonOf(component: string): string {
  if (component === schedulerComponent) return component;
  return machineOfKubelet(component) === undefined ? 'kube-controller-manager' : 'kubelet';
}
