/**
 * A machine's baseboard management controller (BMC): a separate computer on the main board that
 * shares the network card and controls the power remotely, even while the machine is off.
 */
import type { Machine } from '../machine.ts';
import { systemdOf } from '../systemd-manager.ts';
import type { FabricMachine } from './fabric.ts';
import type { NetEvent, PowerResponse, PowerVerb } from './net-event.ts';
import { Flight } from './nic.ts';
import type { LinkLayer } from './link-layer.ts';
import { currentCommand } from '../command-tracer.ts';

/** The machine that a BMC controls, and its network access. */
export interface BmcHost extends LinkLayer {
  readonly machine: Machine;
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

  /** Sends a command to another machine's BMC. There is no response if a cable is unplugged. */
  request(
    to: FabricMachine,
    verb: PowerVerb,
    onResponse: (answer: PowerResponse) => void,
    options: Pick<PowerCommand, 'isRoutine' | 'target' | 'size'> = {},
  ): void {
    this.lastRequestId += 1;
    this.pending.set(this.lastRequestId, onResponse);
    const { site } = this.station;
    this.send(to, `power ${verb}`, {
      type: 'power',
      from: site.index,
      id: this.lastRequestId,
      verb,
      command: currentCommand(),
      ...options,
    });
  }

  /** Called by the network stack for an incoming command. */
  receive(message: PowerCommand): void {
    this.station.machine.commands.run(message.command, { message }, () => this.answer(message));
  }

  private answer({ from, id, verb, isRoutine, target, size }: PowerCommand): void {
    const sender = this.station.machineOf(from);
    if (sender === undefined || !this.station.nic.accepts(sender, 0, this.isUnplugged)) return;
    const { machine } = this.station;
    if (size !== undefined) machine.hardware = { ...machine.hardware, ...size };
    const answer =
      target !== undefined && machine.hollowPower !== undefined
        ? machine.hollowPower.command(target, verb)
        : {
            isDone: verb === 'erase' ? this.erase() : this.act(verb, isRoutine),
            isOn: machine.hasPower,
          };
    this.send(sender, 'power', { type: 'power-answer', id, answer });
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

  private act(verb: PowerVerb, isRoutine = false): boolean {
    const { machine, site } = this.station;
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

  private send(to: FabricMachine, what: string, event: NetEvent): void {
    const { nic, self } = this.station;
    const id = this.station.packetId();
    const dst = `${to.ip}:${port}`;
    const flight = new Flight('udp', { src: self.ip, dst });
    nic.send(to, event, { id, what: `IPMI: ${what}`, flight }, this.isUnplugged);
  }
}
