/**
 * A machine's baseboard management controller (BMC): a separate computer on the main board that
 * shares the network card and controls the power remotely, even while the machine is off.
 */
import type { Machine } from '../machine.ts';
import { systemdOf } from '../systemd/systemd-manager.ts';
import { type Fabric, type FabricMachine, nicAddress } from './fabric.ts';
import type { NetEvent, PowerResponse, PowerVerb } from './net-event.ts';
import { Flight } from './nic.ts';
import type { LinkLayer } from './link-layer.ts';
import { currentCommand } from '../processes/command-tracer.ts';

/** The machine that a BMC controls, and its network access. */
export interface BmcHost extends LinkLayer {
  readonly machine: Machine;
  readonly fabric: Fabric;
}

type PowerCommand = NetEvent & { readonly type: 'power' };

/** IPMI's UDP port. */
const port = 623;

export class Bmc {
  private readonly station: BmcHost;
  private readonly pending = new Map<number, (answer: PowerResponse) => void>();
  private lastRequestId = 0;

  constructor(station: BmcHost) {
    this.station = station;
  }

  /**
   * Sends a command to another machine's BMC. There is no response if a cable is unplugged, unless a
   * provider's machine sends it.
   */
  request(
    to: FabricMachine,
    verb: PowerVerb,
    onResponse: (answer: PowerResponse) => void,
    options: Pick<PowerCommand, 'isRoutine' | 'target' | 'size'> = {},
  ): void {
    this.lastRequestId += 1;
    this.pending.set(this.lastRequestId, onResponse);
    const { site, machine } = this.station;
    const command: PowerCommand = {
      type: 'power',
      from: site.index,
      id: this.lastRequestId,
      verb,
      command: currentCommand(),
      ...options,
    };
    if (machine.description.isManaged) this.sendDirectly(to, { ...command, isDirect: true });
    else this.send(to, `power ${verb}`, command);
  }

  /** Called by the network stack for an incoming command. */
  receive(message: PowerCommand): void {
    this.station.machine.commands.run(message.command, { message }, () => this.answer(message));
  }

  private answer({ from, id, verb, isRoutine, isDirect, target, size }: PowerCommand): void {
    const sender = this.station.machineOf(from);
    const { machine, nic } = this.station;
    if (sender === undefined || machine.description.isManaged) return;
    if (!isDirect && !nic.accepts(sender, 0, this.isUnplugged)) return;
    if (size !== undefined) machine.hardware = { ...machine.hardware, ...size };
    const answer =
      target !== undefined && machine.hollowPower !== undefined
        ? machine.hollowPower.command(target, verb)
        : { isDone: this.act(verb, isRoutine), isOn: machine.hasPower };
    if (isDirect) this.sendDirectly(sender, { type: 'power-answer', id, answer });
    else this.send(sender, 'power', { type: 'power-answer', id, answer });
  }

  /** Called by the network stack for the response to one of this machine's commands. */
  receiveResponse({ id, answer }: NetEvent & { readonly type: 'power-answer' }): void {
    this.pending.get(id)?.(answer);
    this.pending.delete(id);
  }

  private get isUnplugged(): boolean {
    return this.station.nic.isCut && !this.station.nic.isSetDown;
  }

  private erase(): boolean {
    const { machine, site } = this.station;
    if (machine.erase === undefined) return false;
    machine.switchOff();
    machine.erase();
    site.trace({ type: 'power', machine: machine.name, isOn: false, isErased: true });
    return true;
  }

  /** Deletes the machine, with the faults of its cable. */
  private delete(): void {
    const { machine, nic } = this.station;
    if (nic.isCut) nic.cut(false);
    nic.blocked.clear();
    machine.delete();
  }

  private act(verb: PowerVerb, isRoutine = false): boolean {
    const { machine, site } = this.station;
    if (verb === 'erase') return this.erase();
    if (verb === 'create') machine.create();
    if (verb === 'delete') this.delete();
    if (verb === 'create' || verb === 'delete') return true;
    if (!machine.exists) return false;
    if (verb === 'status') return true;
    if (!machine.hasPower && verb !== 'on' && verb !== 'off') return false;
    if (!isRoutine)
      site.trace({
        type: 'fault',
        what: `power ${verb} ${machine.name}`,
        by: { command: currentCommand() },
      });
    if (verb === 'soft') systemdOf(machine)?.shutDown('off');
    else {
      if (verb !== 'on') machine.switchOff();
      if (verb !== 'off') machine.powerUp();
    }
    return true;
  }

  private sendDirectly(to: FabricMachine, event: NetEvent): void {
    const { site, fabric } = this.station;
    site.send(to.site, fabric.latencyMs, nicAddress, event);
  }

  private send(to: FabricMachine, what: string, event: NetEvent): void {
    const { nic, self } = this.station;
    const id = this.station.packetId();
    const dst = `${to.ip}:${port}`;
    const flight = new Flight('udp', { src: self.ip, dst });
    nic.send(to, event, { id, what: `IPMI: ${what}`, flight }, this.isUnplugged);
  }
}
