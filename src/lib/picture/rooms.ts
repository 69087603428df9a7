/** The sizes in pixels that pictures are made for. The page gives at least these in a window of 1366x650, and on a phone. */
export const pictureRooms = {
  full: { width: 940, height: 320 },
  /** Beside the editor, the browser or the inspector. */
  shared: { width: 560, height: 320 },
  phone: { width: 390, height: 260 },
} as const;
