import { Inbox, type Machine, type Process, take } from '../../../host/index.ts';

/** Starts a process of the machine that only holds sockets, until it is ended. */
export function spawnIdle(machine: Machine, name: string, args: readonly string[]): Process {
  const program = {
    name,
    *main() {
      yield* take(new Inbox());
      return 0;
    },
  };
  return machine.spawn({ program, args: [`/usr/bin/${name}`, ...args] });
}
