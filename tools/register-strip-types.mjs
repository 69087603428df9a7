/** Passed to `node --import`, it lets Node load TypeScript files. */
import { register } from 'node:module';

register('./strip-types.mjs', import.meta.url);
