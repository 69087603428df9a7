/** The settings of running programs that have no effect in the simulation. */
import type { NotSimulatedRecord } from '../../trace/records.ts';
import type { NotSimulatedView } from '../views.ts';

export class NotSimulatedSettings {
  private readonly records = new Map<string, NotSimulatedRecord>();
  private isChanged = false;

  take(record: NotSimulatedRecord): void {
    if (record.settings === '') this.records.delete(record.key);
    else this.records.set(record.key, record);
    this.isChanged = true;
  }

  /**
   * Returns all settings, or nothing if they are unchanged since the last update. Copies of a
   * program, such as a DaemonSet's, are listed once.
   */
  update(reset: boolean): { readonly notSimulated?: readonly NotSimulatedView[] } {
    if (reset ? this.records.size === 0 : !this.isChanged) return {};
    this.isChanged = false;
    return { notSimulated: [], ...this.view };
  }

  get view(): { readonly notSimulated?: readonly NotSimulatedView[] } {
    if (this.records.size === 0) return {};
    const views = new Map<string, NotSimulatedView>();
    for (const { program, subject, settings } of this.records.values()) {
      const key = `${program}|${subject}`;
      const all = new Set([...(views.get(key)?.settings ?? []), ...settings.split('\n')]);
      views.set(key, { program, subject, settings: [...all] });
    }
    return { notSimulated: [...views.values()] };
  }
}
