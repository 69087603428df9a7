import type { Process } from '../../processes/process.ts';
import { nanoTime } from '../logs.ts';

/** Writes a record such as `level=info msg="…"` to containerd's log, after the time. */
export function logRecord(process: Process, record: string): void {
  process.printError(`time="${nanoTime(process.site.clock)}" ${record}\n`);
}
