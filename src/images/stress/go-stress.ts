import { type Program, sleep } from '../../host/index.ts';
import { klogHeader } from '../../k8s/client/klog.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { readGoFlags } from '../options.ts';
import { goStressFlags } from '../settings.ts';
import { foreverMs, rampUpMs, sizeUnits } from './load.ts';

/** Vish Kannan's stress: `-cpus 2 -mem-total 950Mi` keeps CPUs busy and allocates memory. */
export const goStress: Program = {
  name: 'stress',
  onSigterm: 'go',
  earlierOnSigterm: 'default',
  *main(process) {
    const args = hasCorrection(process.machine, 'stressOptions')
      ? readGoFlags(process, goStressFlags)
          ?.given.toReversed()
          .flatMap(([name, text]) => [`-${name}`, text])
      : process.args;
    if (args === undefined) return 2;
    const value = (name: string, fallback: string) =>
      args.includes(name) ? (args[args.indexOf(name) + 1] ?? fallback) : fallback;
    const cpus = Number(value('-cpus', '0'));
    const memory = value('-mem-total', '0');
    const log = (line: number, text: string) =>
      process.printError(`${klogHeader('I', process.site.clock, 1)} main.go:${line}] ${text}\n`);
    log(
      26,
      `Allocating "${memory}" memory, in "${value('-mem-alloc-size', '4Ki')}" chunks, ` +
        `with a ${value('-mem-alloc-sleep', '1ms')} sleep between allocations`,
    );
    for (let i = 0; i < cpus; i++) log(29, 'Spawning a thread to consume CPU');
    process.cgroup?.cpu.keepBusy(process, cpus);
    yield* sleep(rampUpMs);
    const [, count = '0', unit = ''] = /^(\d+)(\w?)i?$/.exec(memory) ?? [];
    if (memory !== '0') process.cgroup?.memory.use(process, Number(count) * (sizeUnits[unit] ?? 1));
    log(39, 'Allocated "' + memory + '" memory');
    yield* sleep(foreverMs);
    return 0;
  },
};
