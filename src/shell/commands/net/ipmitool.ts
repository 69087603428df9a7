/**
 * `ipmitool -H MACHINE power on|off|cycle|reset|soft|status`: remote power control, with the
 * messages of ipmitool 1.8.
 *
 * Simplified (Network tools): `ipmitool` needs no password to power a machine on or off. In `fleet-N`,
 * its host may also be a hollow node or a whole zone.
 */
import { isHollowTarget, realWorkersIn } from '../../../host/fleet/fleet.ts';
import { Inbox, type Process, select } from '../../../host/index.ts';
import { type PowerResponse, type PowerVerb, stackOf } from '../../../host/net/index.ts';
import { addressInHosts, resolve } from '../../../host/net/resolver.ts';
import { command, notSimulatedError } from '../../command.ts';

/** The name that ipmitool prints for each completed action. */
const actionNames: Readonly<Partial<Record<PowerVerb, string>>> = {
  on: 'Up/On',
  off: 'Down/Off',
  cycle: 'Cycle',
  reset: 'Reset',
  soft: 'Soft',
};
const verbs = 'chassis power Commands: status, on, off, cycle, reset, diag, soft\n';
/** The total timeout. ipmitool tries four times before it gives up. */
const timeoutMs = 20_000;

export const ipmitool = command(
  'ipmitool',
  { simulated: 'H=', noEffect: 'C= E I= L= p= P= U=' },
  function* (process, { operands, value }) {
    const [group, verb = ''] = operands[0] === 'chassis' ? operands.slice(1) : operands;
    if (
      /^(bmc|bootdev|channel|fru|identify|lan|mc|raw|sdr|sel|sensor|sol|status|user)$/.test(
        group ?? '',
      ) ||
      verb === 'diag'
    )
      throw notSimulatedError(operands.join(' '));
    if (group !== 'power') return fail(process, `Invalid command: ${operands.join(' ')}\n`);
    if (verb !== 'status' && !(verb in actionNames)) return fail(process, verbs);
    const host = value('H');
    if (host === undefined) {
      return fail(
        process,
        'Could not open device at /dev/ipmi0 or /dev/ipmi/0 or /dev/ipmidev/0: ' +
          'No such file or directory\n',
      );
    }
    const { fleet } = process.machine;
    const isHollow = fleet !== undefined && isHollowTarget(fleet, host);
    const ip = isHollow ? fleet.hostIp : yield* resolve(process, host);
    if (ip === undefined) return fail(process, `Address lookup for ${host} failed\n`);
    const answers = new Inbox<PowerResponse>();
    const stack = stackOf(process);
    const machine = stack.machineAt(ip);
    if (machine !== undefined) {
      stack.bmc.request(
        machine,
        verb as PowerVerb,
        (answer) => answers.push(answer),
        isHollow ? { target: host } : {},
      );
    }
    // A zone's real workers have their own BMCs.
    for (const worker of isHollow ? realWorkersIn(fleet, host) : []) {
      const real = stack.machineAt(addressInHosts(process, worker) ?? '');
      if (real !== undefined) stack.bmc.request(real, verb as PowerVerb, () => undefined);
    }
    const found = yield* select([answers], timeoutMs);
    if (found === undefined) {
      return fail(process, 'Error: Unable to establish IPMI v2 / RMCP+ session\n');
    }
    return printResult(process, verb as PowerVerb, found.value as PowerResponse);
  },
);

function printResult(process: Process, verb: PowerVerb, { isDone, isOn }: PowerResponse): number {
  if (verb === 'status') {
    process.print(`Chassis Power is ${isOn ? 'on' : 'off'}\n`);
    return 0;
  }
  if (!isDone) {
    const what = `Set Chassis Power Control to ${actionNames[verb]} failed`;
    return fail(process, `${what}: Command not supported in present state\n`);
  }
  process.print(`Chassis Power Control: ${actionNames[verb]}\n`);
  return 0;
}

function fail(process: Process, text: string): number {
  process.printError(text);
  return 1;
}
