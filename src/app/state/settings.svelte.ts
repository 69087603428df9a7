/** The user's settings. They are stored in this browser and are not part of a session. */
import { can } from '../route/capabilities.ts';
import { pageOptions } from '../route/page-options.ts';
import { NARROW } from '../ui/breakpoints.ts';
import { migrateStorage } from '../session/storage-format.ts';
import { isObject } from '../../lib/json.ts';
import { changedFields, StoredValue } from '../storage/stored-value.ts';
import { setLanguage } from '../locales/i18n.svelte.ts';
import { isLanguage, type Language, nextLanguage, preferredLanguage } from '../../lib/languages.ts';
import { type ControlGroup, controlGroups } from '../../lib/controls.ts';

export type Theme = 'abyss' | 'chart';

interface Settings {
  theme: Theme;
  language: Language;
  hasSingleKeys: boolean;
  isMotionReduced: boolean;
  isPlainConsole: boolean;
  /** Whether two terminals are side by side where there is room. */
  isConsoleSplit: boolean;
  /** The sizes that the user has chosen, by pane, as shares of the window. */
  paneShares: Readonly<Record<string, number | undefined>>;
  maximisedPane?: string | undefined;
  /** The main pane's views that the user chose: for the sandbox, and for one step of a lesson. */
  sandboxView?: string;
  stepView?: { readonly step: string; readonly view: string };
  isReaderFolded: boolean;
  /** Whether the welcome screen has been dismissed. */
  hasLookedAround: boolean;
  /** Whether a lesson's end has said that the browser may delete the work. */
  hasSeenStorageAdvice?: boolean;
  /** The controls that are shown even in a lesson that does not need them. */
  shownControls: readonly ControlGroup[];
}

/** Earlier releases stored the console's height as `dockShare`, also when it was this default. */
const OLD_DOCK_SHARE = 0.28;

/** The settings belong to the device, so all its learners share them. */
const stored = new StoredValue<Partial<Settings> & { readonly dockShare?: number }>({
  key: () => 'kubarium.settings',
  empty: {},
  parse: (json) => (isObject(json) ? json : undefined),
});

function initial(): Settings {
  const isLight = matchMedia('(prefers-color-scheme: light)').matches;
  const defaults: Settings = {
    theme: isLight ? 'chart' : 'abyss',
    language: preferredLanguage(navigator.languages),
    hasSingleKeys: true,
    isMotionReduced: matchMedia('(prefers-reduced-motion: reduce)').matches,
    isPlainConsole: matchMedia(NARROW).matches,
    isConsoleSplit: true,
    paneShares: {},
    isReaderFolded: false,
    hasLookedAround: false,
    shownControls: [],
  };
  return { ...defaults, ...read(), ...settingsInAddress() };
}

function read(): Partial<Settings> {
  if (pageOptions.kind === 'figure') return {};
  try {
    migrateStorage(localStorage);
    const { language, dockShare = OLD_DOCK_SHARE, ...others } = stored.read();
    others.paneShares ??= dockShare === OLD_DOCK_SHARE ? {} : { console: dockShare };
    // Users of earlier releases know all controls.
    if (!Array.isArray(others.shownControls))
      others.shownControls = others.hasLookedAround ? controlGroups : [];
    // A frame has another size, and could never save a change.
    if (pageOptions.embed !== undefined)
      Object.assign(others, { paneShares: {}, maximisedPane: undefined });
    // Another release may have stored a language that this one lacks.
    return { ...others, ...(isLanguage(language) && { language }) };
  } catch {
    // Without storage, use the defaults.
    return {};
  }
}

/** Reads `?theme=chart&lang=zh` from the address, for links and screenshots. */
function settingsInAddress(): Partial<Settings> {
  const { theme, language } = pageOptions;
  return {
    ...(theme === 'abyss' || theme === 'chart' ? { theme } : {}),
    ...(isLanguage(language) ? { language } : {}),
  };
}

export const settings = $state<Settings>(initial());

/** The settings as this tab last saved them, and as it last saw them in the store. */
let saved: Partial<Settings> = stored.read();
let seen = saved;

/** Returns the valid settings that do not depend on a window's size. */
export function preferencesIn(from: Partial<Settings>): Partial<Settings> {
  const { theme, language, hasSingleKeys, isMotionReduced } = from;
  return {
    ...((theme === 'abyss' || theme === 'chart') && { theme }),
    ...(isLanguage(language) && { language }),
    ...(typeof hasSingleKeys === 'boolean' && { hasSingleKeys }),
    ...(typeof isMotionReduced === 'boolean' && { isMotionReduced }),
  };
}

/** Takes the preferences of another tab or of a file, except those that the address sets. Returns them. */
export function adoptPreferences(from: Partial<Settings>): Partial<Settings> {
  const adopted = can.chooseSettings ? preferencesIn(from) : {};
  for (const name of Object.keys(settingsInAddress())) delete adopted[name as keyof Settings];
  Object.assign(settings, adopted);
  return adopted;
}

stored.watch(() => {
  const changed = changedFields<Partial<Settings>>(seen, stored.read());
  seen = stored.read();
  saved = { ...saved, ...adoptPreferences(changed) };
});

export function switchLanguage(): void {
  settings.language = nextLanguage(settings.language);
}

export function applySettings(): void {
  const root = document.documentElement;
  root.dataset['theme'] = settings.theme;
  root.dataset['motion'] = settings.isMotionReduced ? 'reduced' : 'full';
  void setLanguage(settings.language);
  const paper = getComputedStyle(root).getPropertyValue('--backdrop').trim();
  document.querySelector('meta[name=theme-color]')?.setAttribute('content', paper);
  if (!can.chooseSettings) return;
  const snapshot = $state.snapshot(settings);
  const changed = changedFields(saved, snapshot);
  saved = snapshot;
  if (Object.keys(changed).length > 0) stored.update((all) => ({ ...all, ...changed }));
}
