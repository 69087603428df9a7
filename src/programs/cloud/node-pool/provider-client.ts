/** The requests of the node pool's controller: to the API server, and to the provider's machines. */
import type { ControlLoop } from '../../../addons/control-loop.ts';
import { Inbox, type Process, select } from '../../../host/index.ts';
import { type PowerResponse, type PowerVerb, stackOf } from '../../../host/net/index.ts';
import {
  type ApiClient,
  type ApiResponse,
  type ApiWrite,
  isOk,
  toWriteFailure,
  writeToRequest,
} from '../../../k8s/client/index.ts';
import type { Coroutine } from '../../../kernel/index.ts';

export class ProviderClient {
  readonly loop: ControlLoop;
  readonly api: ApiClient;
  readonly process: Process;

  constructor(loop: ControlLoop) {
    this.loop = loop;
    this.api = loop.client;
    this.process = loop.client.process;
  }

  /** Sends a write. If it fails, the loop repeats its round. */
  *write(write: ApiWrite): Coroutine<ApiResponse> {
    const response = yield* this.api.call(writeToRequest(write), 15_000);
    if (isOk(response) || write.accepts?.includes(response.status)) return response;
    this.loop.hasFailed = true;
    const { message } = toWriteFailure(response.status, response.body);
    this.process.printError(`cannot ${write.verb} ${write.key}: ${message}\n`);
    return response;
  }

  /** Sends a command to a machine's BMC. Returns undefined if it does not answer. */
  *command(name: string, verb: PowerVerb): Coroutine<PowerResponse | undefined> {
    const stack = stackOf(this.process);
    const machine = stack.fabric.machines.find((one) => one.name === name);
    if (machine === undefined) return undefined;
    const answers = new Inbox<PowerResponse>();
    stack.bmc.request(machine, verb, (answer) => answers.push(answer), { isRoutine: true });
    return (yield* select([answers], 100))?.value as PowerResponse | undefined;
  }
}
