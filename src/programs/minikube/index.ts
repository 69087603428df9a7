/** `minikube`, which runs a cluster on one local machine. Upstream: github.com/kubernetes/minikube. */
import type { Program } from '../../host/index.ts';
import { MinikubeCall, MinikubeExitError } from './call.ts';
import { otherWorldError } from './cluster.ts';
import { helpText, readCommandLine } from './command-line.ts';
import { hasMachine } from './driver.ts';

export const minikube: Program = {
  name: 'minikube',
  startMs: 80,
  *main(process) {
    const call = new MinikubeCall(process);
    try {
      const command = readCommandLine(call);
      if (command.run === undefined || call.isSet('help')) {
        process.print(helpText(command));
        return 0;
      }
      if (!command.worksAnywhere && !hasMachine(call)) throw otherWorldError(call);
      return yield* command.run(call);
    } catch (error) {
      if (error instanceof MinikubeExitError) return error.code;
      throw error;
    }
  },
};
