/**
 * npm's `prepare` script. Builds the page and the command line before packing, or before an install
 * from a git URL. After an install in a checkout it does nothing: `npm start` and `kubarium` build
 * what they need.
 */
import { root, tool } from './set-up.mjs';

const { INIT_CWD, npm_command: command, npm_config_ignore_scripts: ignoresScripts } = process.env;
const isPacked = command === 'pack' || command === 'publish' || INIT_CWD !== root;
// npm 10 runs this script even for `npm pack --ignore-scripts`, which should pack the existing build.
const isSkipped = command === 'pack' && ignoresScripts === 'true';
if (isPacked && !isSkipped) {
  tool('vite/bin/vite.js', ['build', '--logLevel', 'warn']);
  tool('vite/bin/vite.js', ['build', '-c', 'vite.node.config.ts', '--logLevel', 'warn']);
}
