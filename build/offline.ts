import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Plugin } from 'vite';
import { type PageFileList, pageFileList } from '../src/lib/page-file-list.ts';

/** Adds the service worker to the build. It runs on the written files, whose bytes are final. */
export function offline(source: string): Plugin {
  return {
    name: 'offline',
    apply: 'build',
    writeBundle({ dir }) {
      const { name, config } = this.environment;
      if (name !== 'client' || !dir) return;
      const id = addServiceWorker(dir, join(config.root, source));
      addFileList(dir, id);
    },
  };
}

/** The page is verified by its id. A host edits the two JSON files, so they must come from the web server. */
const unlisted = /^(index\.html|sw\.js|(packs|bug-reports)\.json)$|\.(map|br|gz)$|(^|\/)\./;

/** Writes `sw.js` with the hashes of a folder's files, and gives it and the page the same build id, which it returns. */
export function addServiceWorker(folder: string, source: string): string {
  const hashes: Record<string, string> = {};
  for (const name of listFiles(folder).filter((each) => !unlisted.test(each)))
    hashes[name] = name.endsWith('.html')
      ? markPage(join(folder, name))
      : shortHash(readFileSync(join(folder, name)), 'base64');
  const page = readFileSync(join(folder, 'index.html'), 'utf8');
  const worker = readFileSync(source, 'utf8');
  const id = shortHash(JSON.stringify([hashes, page, worker]), 'hex');
  writeFileSync(join(folder, 'index.html'), withId(page, id));
  const script = worker.replace('__BUILD__', () => JSON.stringify({ id, hashes }));
  writeFileSync(join(folder, 'sw.js'), script);
  return id;
}

/** Lists the files that the page copies into a SCORM package. */
function addFileList(folder: string, id: string): void {
  const sizes = listFiles(folder)
    .filter((name) => name === 'index.html' || name === 'sw.js' || !unlisted.test(name))
    .map((name) => [name, statSync(join(folder, name)).size] as const);
  const list: PageFileList = { id, sizes: Object.fromEntries(sizes) };
  writeFileSync(join(folder, pageFileList), JSON.stringify(list));
}

/** Adds an id at the end of a page, so that a truncated page lacks it. */
const withId = (page: string, id: string): string =>
  page.replace('</body>', `<template data-build="${id}"></template></body>`);

/** Gives a page of the manual the hash of its content as an id, and returns that. */
function markPage(file: string): string {
  const page = readFileSync(file, 'utf8');
  const id = shortHash(page, 'hex');
  writeFileSync(file, withId(page, id));
  return id;
}

const shortHash = (content: string | Uint8Array, encoding: 'base64' | 'hex'): string =>
  createHash('sha256').update(content).digest(encoding).slice(0, 16);

const listFiles = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll('\\', '/'))
    .toSorted();
