import { i18n } from '../../locales/i18n.svelte.ts';

/** Returns the texts that the scene draws, in the page's language. */
export const sceneMessages = () => ({
  off: i18n.current.stageOff,
  cut: i18n.current.cableCut,
  cordoned: i18n.current.stageCordoned,
  outside: [i18n.current.stageOutside, i18n.current.stageOutsideShort],
  standIn: i18n.current.standIn,
  allReady: i18n.current.stageAllReady,
  notReady: i18n.current.stageNotReady,
  old: i18n.current.stageOld,
  reserved: i18n.current.stageReserved,
  memory: i18n.current.stageMemory,
  first: i18n.current.stageFirst,
});
