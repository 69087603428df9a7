/** The calls for a program's standard streams and signals. */
import { type HostCalls, type NodeHost, stringArgument } from './host.ts';

export function processCalls(host: NodeHost): HostCalls {
  const { process } = host;
  const trapped = new Set<string>();
  process.trap = (signal) => {
    if (trapped.has(signal)) host.emit('signal', signal);
    return trapped.has(signal);
  };
  return {
    write(descriptor, data) {
      const text = stringArgument(data);
      host.defer(() => (descriptor === 2 ? process.writeError(text) : process.print(text)));
    },
    trapSignal(name, isTrapped) {
      const signal = stringArgument(name);
      host.defer(() => (isTrapped === true ? trapped.add(signal) : trapped.delete(signal)));
    },
  };
}
