/** The scale at which the scene is drawn while it is not zoomed. */

/** The size that the scene is designed for. A larger view scales it up, by at most `UNIT_MAX`. */
const PAGE = { width: 1180, height: 420 };
const UNIT_MAX = 1.6;

/** The size of the scene's smallest text. */
export const BASE_FONT_SIZE = 11;

/** Returns the page pixels per scene pixel: more in a large view, or when text must be larger. */
export const unitOf = (width: number, height: number, fontSize = BASE_FONT_SIZE): number =>
  Math.max(
    fontSize / BASE_FONT_SIZE,
    Math.min(UNIT_MAX, Math.max(1, Math.min(width / PAGE.width, height / PAGE.height))),
  );
