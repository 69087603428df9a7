/** Decides which groups of controls are shown. The first lessons show a newcomer only those that they use. */
import { type ControlGroup, controlGroups } from '../../../lib/controls.ts';
import { can } from '../../route/capabilities.ts';
import { settings } from '../../state/settings.svelte.ts';
import { guide } from '../guide.ts';

/** Returns the groups that the task leaves out. A page without the top bar has no menu for them, so it shows all. */
export const optionalControls = (): readonly ControlGroup[] =>
  controlGroups.filter(
    (group) => can.navigate && guide.current.controls?.includes(group) === false,
  );

export const shows = (group: ControlGroup): boolean =>
  settings.shownControls.includes(group) || !optionalControls().includes(group);

export function toggleControls(group: ControlGroup): void {
  settings.shownControls = controlGroups.filter(
    (each) => settings.shownControls.includes(each) !== (each === group),
  );
}

export function showAllControls(): void {
  settings.shownControls = controlGroups;
}
