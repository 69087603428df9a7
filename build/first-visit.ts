/**
 * Shortens the first visit. The build runs the director's worker, opens the default world and types a
 * first command. The page gets a recording of that opening, to show until the worker has started. The
 * worker's first file gets the code that ran; all other code goes into chunks that load on demand.
 */
import { createHash } from 'node:crypto';
import { minifySync, type Plugin } from 'vite';
import { chunkFileName, type ChunkManifest } from '../src/worker/deferred/chunk-loader.ts';
import { parseBundle } from './bundle.ts';
import { type Chunk, groupIntoChunks, programHints } from './chunks.ts';
import { findConstants } from './constants.ts';
import { emit } from './emit.ts';
import { profile } from './profile.ts';
import { profileSteps } from './profile-steps.ts';
import { Split } from './split.ts';

/** The variable through which src/worker/deferred/worker-chunks.ts reads the list of chunks. */
const manifestName = '__CHUNKS__';

/** The director must work when a chunk fails to load, and must start shards without one. */
const essentialModules = [
  /^src\/worker\/(director|engine|builtins|queries\/queries)/,
  /^src\/worker\/(deferred|playback|shards)\//,
  /^src\/(session\/timeline-entry|world\/world|kernel\/(shard|queue|lockstep))\.ts/,
  /node_modules\/comlink\//,
];

interface SplitWorker {
  readonly opening: unknown;
  readonly first: string;
  /** The source of each chunk, by file name. */
  readonly chunks: ReadonlyMap<string, string>;
}

/**
 * Returns one plugin for the page and one for its workers.
 * @param recording the module that the recorded opening replaces.
 */
export function firstVisit(recording: string): { readonly page: Plugin; readonly worker: Plugin } {
  let resolve: (worker: SplitWorker) => void;
  let reject: (error: unknown) => void;
  const built = new Promise<SplitWorker>((...settlers) => ([resolve, reject] = settlers));
  // The build may fail before anything awaits it.
  built.catch(() => undefined);
  return {
    page: {
      name: 'opening',
      apply: 'build',
      load: {
        filter: { id: new RegExp(`/${recording.replaceAll('.', '\\.')}$`) },
        async handler() {
          return `export const opening = ${JSON.stringify((await built).opening)};`;
        },
      },
    },
    worker: {
      name: 'worker-chunks',
      apply: 'build',
      buildEnd(error) {
        if (error !== undefined) reject(error);
      },
      async renderChunk(code) {
        if (!code.includes(manifestName)) return undefined;
        splitWorker(code).then(resolve, reject);
        // The bundler would minify the first file as a module, and rename what the chunks refer to. So
        // it gets a placeholder, from which it derives the file name.
        return { code: `${manifestName}("${hashOf([(await built).first])}")`, map: null };
      },
      async generateBundle(_options, files) {
        for (const file of Object.values(files)) {
          if (file.type !== 'chunk' || !file.code.includes(manifestName)) continue;
          const { first, chunks } = await built;
          file.code = first;
          for (const [name, source] of chunks) {
            this.emitFile({ type: 'asset', fileName: `assets/${name}`, source });
          }
        }
      },
    },
  };
}

async function splitWorker(code: string): Promise<SplitWorker> {
  const bundle = parseBundle(code);
  const constants = findConstants(bundle);
  const { opening, startup, later } = await profile(bundle, constants, profileSteps);
  const split = new Split(bundle, {
    constants,
    coverage: startup,
    isEssential: (module) => essentialModules.some((pattern) => pattern.test(module)),
  });
  const usage = later.map((coverage) => new Set(split.usedBy(coverage)));
  const chunks = groupIntoChunks(split.deferred, usage);
  const scripts = emit(split, chunks);
  const sources = scripts.chunks.map(minify);
  const hints = programHints(chunks);
  for (const [step, { hint }] of profileSteps.slice(1).entries()) {
    if (hint === undefined) continue;
    const isUsed = ({ units }: Chunk): boolean => units.some((unit) => usage[step]?.has(unit));
    hints[hint] = chunks.flatMap((chunk, index) => (isUsed(chunk) ? [index] : []));
  }
  const manifest: ChunkManifest = {
    version: hashOf(sources),
    names: chunks.map(({ name }) => name),
    sizes: scripts.sizes,
    hints,
  };
  const fileNames = manifest.names.map((_, index) => chunkFileName(manifest, index));
  return {
    opening,
    first: minify(`const ${manifestName}=${JSON.stringify(manifest)};\n${scripts.first}`),
    chunks: new Map(fileNames.map((name, index) => [name, sources[index] as string])),
  };
}

/** Minifies a classic script, which keeps its top-level names. */
function minify(script: string): string {
  const { code, errors } = minifySync('script.js', `"use strict";${script}`, {
    module: false,
    compress: { target: 'es2022' },
    mangle: { toplevel: false },
  });
  if (errors.length > 0) throw new Error(errors[0]?.message);
  return code;
}

const hashOf = (texts: readonly string[]): string =>
  createHash('sha256').update(texts.join('\n')).digest('hex').slice(0, 8);
