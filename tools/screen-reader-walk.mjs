/**
 * Plays the first three lessons of the built page with Orca and real key events, and prints the keys
 * and the speech. The exit code is 1 if something that a learner needs was not spoken.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fail, root } from './set-up.mjs';

const [built = join(root, 'dist'), ...others] = process.argv.slice(2);
if (built.startsWith('-') || others.length > 0)
  fail('usage: node tools/screen-reader-walk.mjs [BUILD]');
if (!existsSync(join(built, 'index.html')))
  fail(`there is no built page in ${built}: run \`npm run build\` first`);
for (const program of ['orca', 'chromium', 'xvfb-run', 'xdotool', 'openbox', 'dbus-run-session'])
  if (spawnSync('which', [program]).status !== 0)
    fail(
      `${program} is missing: on Debian, run \`apt install orca chromium xvfb xdotool openbox dbus\``,
    );

// With a display and a session bus of its own, no key reaches the user's desktop.
const desktop = ['-a', '-s', '-screen 0 1440x1000x24', 'dbus-run-session'];
const walk = ['--import', './tools/register-strip-types.mjs', 'tools/screen-reader/walk.ts'];
const {
  WAYLAND_DISPLAY: _display,
  AT_SPI_BUS_ADDRESS: _bus,
  XDG_RUNTIME_DIR: _sockets,
  ...env
} = process.env;
const { status } = spawnSync('xvfb-run', [...desktop, process.execPath, ...walk, resolve(built)], {
  cwd: root,
  stdio: 'inherit',
  env: { ...env, LC_ALL: 'C.UTF-8', ACCESSIBILITY_ENABLED: '1', GSETTINGS_BACKEND: 'memory' },
});
process.exitCode = status ?? 1;
