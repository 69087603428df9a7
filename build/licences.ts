/**
 * Emits `licences.txt`: NOTICE, LICENSE, and the licences of the bundled packages. Vite's own
 * `build.license` misses workers, fonts that only CSS names, and a package's third-party notices.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { describingPackages, descriptionsId } from './descriptions.mjs';
import { nodeAssetSources, nodeFilesId } from './node/plugins.ts';

const fileName = 'licences.txt';

/** Credits that a package's own files leave out. Check them when you upgrade the package. */
const extraCredits: Readonly<Record<string, string>> = {
  '@jitl/quickjs-ng-wasmfile-release-sync': `Kubarium adds counters to this build of QuickJS-ng.
It contains, under the MIT License:
- Emscripten's runtime, Copyright (c) 2010-2014 Emscripten authors
- musl, Copyright (c) 2005-2020 Rich Felker, et al.`,
  '@vscode/l10n': 'Copyright (c) Microsoft Corporation. The MIT License is in the NOTICE above.',
  '@xterm/xterm':
    'Contains code of Visual Studio Code, Copyright (c) Microsoft Corporation, under the MIT License.',
  'cookie-signature':
    'Copyright (c) 2012 LearnBoost <tj@learnboost.com>. The MIT License is in the NOTICE above.',
  esrecurse:
    'Copyright (C) 2014 Yusuke Suzuki <utatane.tea@gmail.com>. The text of BSD-2-Clause is in the NOTICE above.',
  'monaco-editor': `Contains:
- the font Codicons, unchanged, by Microsoft and contributors (https://github.com/microsoft/vscode-codicons),
  under CC BY 4.0 (https://creativecommons.org/licenses/by/4.0/)
- DOMPurify, (c) Cure53 and other contributors, under the Apache License 2.0`,
  'monaco-yaml': `Contains, under the MIT License:
- yaml-language-server, Copyright (c) 2017 Red Hat Inc. and others
- vscode-json-languageservice, Copyright (c) Microsoft Corporation
Under BSD-2-Clause, whose text is in the NOTICE above:
- glob-to-regexp, Copyright (c) 2013, Nick Fitzgerald. All rights reserved.`,
  'read-excel-file': `Contains, under the MIT License:
- saxen, Copyright (c) 2012 Vopilovskii Konstantin, Copyright (c) 2017-present Nico Rehwaldt`,
};

/** Returns one plugin for a build and one for the bundles inside it, such as workers. */
export function licences(): { readonly main: Plugin; readonly worker: Plugin } {
  const packages = new Set<string>();
  const addPackageOf = (file: string): undefined => {
    const folder = /^[^\0]*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(normalizePath(file))?.[0];
    if (folder !== undefined) packages.add(folder);
  };
  const worker: Plugin = {
    name: 'licences',
    async renderChunk(_code, { moduleIds }) {
      for (const id of moduleIds) addPackageOf(id);
      if (moduleIds.includes(`\0${descriptionsId}`)) describingPackages.forEach(addPackageOf);
      if (moduleIds.includes(nodeFilesId)) (await nodeAssetSources()).forEach(addPackageOf);
    },
  };
  const main: Plugin = {
    ...worker,
    // A small asset is inlined, and leaves no name in the bundle. `undefined` keeps Vite's limit.
    config: () => ({ build: { assetsInlineLimit: addPackageOf } }),
    generateBundle(_options, bundle) {
      const { root } = this.environment.config;
      for (const part of Object.values(bundle)) {
        if (part.type !== 'asset') continue;
        for (const file of part.originalFileNames) addPackageOf(resolve(root, file));
      }
      this.emitFile({ type: 'asset', fileName, source: formatLicences(root, [...packages]) });
    },
    // The development server bundles nothing, so it lists no packages.
    configureServer({ middlewares, config }) {
      middlewares.use(`/${fileName}`, (_request, out) => {
        out.setHeader('content-type', 'text/plain').end(formatLicences(config.root, []));
      });
    },
  };
  return { main, worker };
}

function formatLicences(root: string, packages: readonly string[]): string {
  const sections = [
    ...['NOTICE', 'LICENSE'].map((name) => formatSection(name, [readText(root, name)])),
    ...new Set(packages.map(formatPackage).toSorted()),
  ];
  // With a byte order mark, a browser reads UTF-8 even if the web server names no charset.
  return `\ufeff${sections.join('\n')}`;
}

/** Returns a package's section. Throws if the name or the text of its licence is missing. */
function formatPackage(folder: string): string {
  const { name, version, license } = JSON.parse(readText(folder, 'package.json'));
  const texts = readdirSync(folder)
    .filter((file) => /^(third.?party.?)?(licen[cs]e|copying|notice)/i.test(file))
    .toSorted()
    .map((file) => readText(folder, file));
  const parts = [extraCredits[name] ?? '', ...texts].filter((text) => text !== '');
  if (typeof license !== 'string' || parts.length === 0)
    throw new Error(`${name} is bundled, but its licence is missing: see build/licences.ts`);
  return formatSection(`${name} ${version} (${license})`, parts);
}

function formatSection(title: string, texts: readonly string[]): string {
  const rule = '='.repeat(80);
  return `${rule}\n${title}\n${rule}\n\n${texts.join('\n\n')}\n`;
}

const readText = (folder: string, name: string): string =>
  readFileSync(join(folder, name), 'utf8').replaceAll('\r\n', '\n').trimEnd();
