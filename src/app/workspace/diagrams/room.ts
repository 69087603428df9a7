/** The sizes, in pixels, that the cluster view's area needs for a diagram and the cluster. */

/** From this width on, the diagram is beside the cluster. Otherwise it is below. */
export const BESIDE_WIDTH = 560;
/** From this height on, the cluster is still readable above a diagram. */
export const BELOW_HEIGHT = 520;
