/** Finds the browsers for the tests, or downloads them. It needs no root, and installs no system package. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, join } from 'node:path';
import { fail, root, run, tool } from './set-up.mjs';

const browsers = {
  chromium: {
    // The headless shell starts faster, because it has no browser windows.
    commands: ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'],
    paths: [
      '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
      '/Applications/Chromium.app/Contents/MacOS/Chromium',
      'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
    ],
    debian: { name: 'chromium-headless-shell', program: 'chromium/chromium-headless-shell' },
  },
  firefox: {
    commands: ['firefox-esr', 'firefox'],
    paths: [
      '/Applications/Firefox.app/Contents/MacOS/firefox',
      'C:\\Program Files\\Mozilla Firefox\\firefox.exe',
    ],
    debian: { name: 'firefox-esr', program: 'firefox-esr/firefox-esr' },
  },
  // JavaScriptCore, the engine of Safari, without a browser around it.
  jsc: {
    commands: ['jsc'],
    paths: [],
    debian: { name: 'libjavascriptcoregtk-4.0-bin', program: '../bin/jsc' },
  },
};

/** @typedef {keyof typeof browsers} BrowserName */

/** @param {BrowserName} name */
const unpackedFolder = (name) => join(root, 'node_modules', '.kubarium', name);

/** Playwright is loaded late, since this module is imported before the packages are installed. */
const playwrightsChromium = () =>
  createRequire(import.meta.url)('playwright').chromium.executablePath();

/**
 * Returns the path in `$CHROMIUM`, `$FIREFOX` or `$JSC`, or else that of an installed or downloaded browser.
 * @param {BrowserName} name
 * @returns {string | undefined}
 */
export function findBrowser(name) {
  const { commands, paths } = browsers[name];
  const folders = (process.env.PATH ?? '').split(delimiter);
  const inPath = commands.flatMap((command) => folders.map((folder) => join(folder, command)));
  const candidates = [...inPath, ...paths, join(unpackedFolder(name), 'start')];
  return (
    process.env[name.toUpperCase()] ||
    candidates.find(existsSync) ||
    (name === 'chromium' ? [playwrightsChromium()].find(existsSync) : undefined)
  );
}

/**
 * Downloads a browser if there is none. Ends the process with advice if it cannot be started.
 * @param {BrowserName} name
 */
export function ensureBrowser(name) {
  if (findBrowser(name) === undefined) {
    console.log(`Downloading ${name} for the browser tests (once)…`);
    if (!unpackDebianPackage(name) && name === 'chromium')
      tool('playwright/cli.js', ['install', '--no-shell', name], { mayFail: true });
  }
  const path = findBrowser(name);
  const advice = `Install ${name}, or set ${name.toUpperCase()} to the path of its executable.`;
  if (path === undefined) fail(`${name} could not be downloaded. ${advice}`);
  if (!existsSync(path)) fail(`${path} does not exist. ${advice}`);
  if (process.platform === 'linux' && run(path, ['--version'], { mayFail: true }).status !== 0) {
    fail(
      `${path} does not start. If a library is missing, run: npx playwright install-deps ${name}`,
    );
  }
}

/** Downloads JavaScriptCore if the system has it as a package. Without it, its tests are skipped. */
export function tryToGetJsc() {
  if (findBrowser('jsc') === undefined && !unpackDebianPackage('jsc'))
    console.log('JavaScriptCore could not be downloaded, so its tests are skipped.');
}

/**
 * Unpacks Debian's package, and those it needs that the system lacks, into node_modules. Returns
 * false if the system has no such package.
 * @param {BrowserName} name
 */
function unpackDebianPackage(name) {
  const { debian } = browsers[name];
  const folder = unpackedFolder(name);
  const downloads = join(folder, 'apt');
  const archives = join(downloads, 'archives');
  mkdirSync(join(archives, 'partial'), { recursive: true });
  mkdirSync(join(downloads, 'lists', 'partial'), { recursive: true });
  const settings = [
    `Dir::State::Lists=${downloads}/lists`,
    `Dir::Cache=${downloads}`,
    'Debug::NoLocking=1',
  ];
  const options = ['-qq', ...settings.flatMap((setting) => ['-o', setting])];
  const apt = (...args) => spawnSync('apt-get', [...options, ...args]).status === 0;
  // This also fails if only an unrelated repository is unreachable.
  apt('update');
  const isDownloaded = apt('install', '--download-only', '--no-install-recommends', debian.name);
  if (isDownloaded) {
    for (const file of readdirSync(archives).filter((each) => each.endsWith('.deb')))
      run('dpkg-deb', ['--extract', join(archives, file), folder]);
    writeFileSync(join(folder, 'start'), startScript(debian.program), { mode: 0o755 });
  }
  rmSync(downloads, { recursive: true });
  return isDownloaded;
}

/** @param {string} program a path below usr/lib. It is run with the unpacked libraries and fonts. */
const startScript = (program) => `#!/bin/sh
here=$(dirname "$0")
lib=lib/$(uname -m)-linux-gnu
export LD_LIBRARY_PATH="$here/$lib:$here/usr/$lib:$here/usr/$lib/pulseaudio"
[ -e /etc/fonts/fonts.conf ] || export FONTCONFIG_PATH="$here/etc/fonts" XDG_DATA_HOME="$here/usr/share"
exec "$here/usr/lib/${program}" "$@"
`;
