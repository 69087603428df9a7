/** Lists the learner's commands, page visits and faults. */
import type { TraceEntry } from '../../kernel/index.ts';
import { CommandHistory, labelOf } from '../../trace/command-history.ts';
import { recordOf } from '../../trace/records.ts';
import { tickOf } from '../observer/ticks.ts';
import type { IncidentAction } from './report.ts';

export class ActionLog {
  private readonly commands = new CommandHistory();
  private readonly others: IncidentAction[] = [];

  /** Oldest first. */
  get actions(): readonly IncidentAction[] {
    const typed = this.commands.all.map((command) => ({
      at: command.at,
      text: labelOf(command),
      isChange: command.changedAt.system !== undefined,
    }));
    return [...typed, ...this.others].sort((a, b) => a.at - b.at);
  }

  take(entry: TraceEntry): void {
    this.commands.handleEntry(entry);
    const record = recordOf(entry);
    const isChange = record?.type === 'fault' && !record.by?.command;
    const tick = (isChange || entry.record.type === 'visit') && tickOf(entry, 0, undefined);
    if (tick) this.others.push({ at: tick.at, text: tick.what, isChange });
  }
}
