/**
 * `ipmitool -H MACHINE power on|off|cycle|reset|soft|status`: the power button from afar, in the
 * words of ipmitool 1.8. Simplified: who is asked does not ask back for a password.
 */
import { Inbox, type Process, type Program, select } from '../../../host/index.ts';
import { type PowerResponse, type PowerVerb, stackOf } from '../../../host/net/index.ts';
import { resolve } from '../../../host/net/resolver.ts';
import { parseArgs } from '../../command.ts';

/** What ipmitool says of each, once it is done. */
const done: Readonly<Record<Exclude<PowerVerb, 'status'>, string>> = {
  on: 'Up/On',
  off: 'Down/Off',
  cycle: 'Cycle',
  reset: 'Reset',
  soft: 'Soft',
};
const verbs = 'chassis power Commands: status, on, off, cycle, reset, diag, soft\n';
/** It asks four times before it gives up. */
const patienceMs = 20_000;

export const ipmitool: Program = {
  name: 'ipmitool',
  *main(process) {
    const { operands, value } = parseArgs(process.args, { valued: 'HIULPpEC' });
    const [group, verb = ''] = operands[0] === 'chassis' ? operands.slice(1) : operands;
    if (group !== 'power') return failed(process, `Invalid command: ${operands.join(' ')}\n`);
    if (verb !== 'status' && !(verb in done)) return failed(process, verbs);
    const host = value('H');
    if (host === undefined) {
      return failed(
        process,
        'Could not open device at /dev/ipmi0 or /dev/ipmi/0 or /dev/ipmidev/0: ' +
          'No such file or directory\n',
      );
    }
    const ip = yield* resolve(process, host);
    if (ip === undefined) return failed(process, `Address lookup for ${host} failed\n`);
    const answers = new Inbox<PowerResponse>();
    const stack = stackOf(process);
    const machine = stack.machineAt(ip);
    if (machine !== undefined) {
      stack.bmc.request(machine, verb as PowerVerb, (answer) => answers.push(answer));
    }
    const found = yield* select([answers], patienceMs);
    if (found === undefined) {
      return failed(process, 'Error: Unable to establish IPMI v2 / RMCP+ session\n');
    }
    return tell(process, verb as PowerVerb, found.value as PowerResponse);
  },
};

function tell(process: Process, verb: PowerVerb, { isDone, isOn }: PowerResponse): number {
  if (verb === 'status') {
    process.print(`Chassis Power is ${isOn ? 'on' : 'off'}\n`);
    return 0;
  }
  if (!isDone) {
    const what = `Set Chassis Power Control to ${done[verb]} failed`;
    return failed(process, `${what}: Command not supported in present state\n`);
  }
  process.print(`Chassis Power Control: ${done[verb]}\n`);
  return 0;
}

function failed(process: Process, text: string): number {
  process.printError(text);
  return 1;
}
