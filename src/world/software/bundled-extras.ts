/** The module `#extras` in all but the page's worker, which has `worker/downloaded-extras.ts`. */
import * as software from './extras.ts';

/** Returns the extras. In the page's worker, it throws until they are downloaded. */
export const extras = (): typeof software => software;
