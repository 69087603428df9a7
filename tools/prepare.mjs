/**
 * npm's `prepare` script. Builds the page and the command line before packing, or before an install
 * from a git URL. After an install in a checkout it does nothing: `npm start` and `kubarium` build
 * what they need.
 */
import { root, tool } from './set-up.mjs';

const { INIT_CWD, npm_command: command } = process.env;
const isPacked = command === 'pack' || command === 'publish' || INIT_CWD !== root;
if (isPacked) {
  tool('vite/bin/vite.js', ['build', '--logLevel', 'warn']);
  tool('vite/bin/vite.js', ['build', '-c', 'vite.node.config.ts', '--logLevel', 'warn']);
}
