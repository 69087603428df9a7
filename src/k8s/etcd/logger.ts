/** etcd's log: one JSON line per message, as zap writes it. Caller locations are from 3.5.21. */
import type { Process } from '../../host/index.ts';
import { formatMicroTime } from '../../kernel/calendar.ts';

export class Logger {
  private readonly process: Process;
  private readonly name: string | undefined;

  /** @param name the name of a sub-logger, such as `raft`. */
  constructor(process: Process, name?: string) {
    this.process = process;
    this.name = name;
  }

  /** @param caller a source location, such as `etcdmain/etcd.go:204`. */
  write(level: string, caller: string, msg: string, fields?: object): void {
    const { process, name: logger } = this;
    const ts = formatMicroTime(process.site.clock);
    process.printError(`${JSON.stringify({ level, ts, logger, caller, msg, ...fields })}\n`);
  }

  info(caller: string, msg: string, fields?: object): void {
    this.write('info', caller, msg, fields);
  }

  warn(caller: string, msg: string, fields?: object): void {
    this.write('warn', caller, msg, fields);
  }
}
