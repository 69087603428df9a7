/**
 * Turns the result of a build with skipped steps into a stand-in.
 *
 * Simplified (Docker): A build runs no compiler, and no package manager of a language except npm.
 * Once you agree, it skips such steps, and makes a stand-in with the Dockerfile's files and settings.
 */
import { isBuildToolWrapper, programIn } from '../../../host/files/executable.ts';
import { type Files, normalizePath } from '../../../host/files/files.ts';
import type { Machine } from '../../../host/machine.ts';
import {
  baseOf,
  builtImageOf,
  createLayer,
  historyOf,
  type ImageStep,
  type LayerChanges,
  type LayerEntry,
  runnableImage,
} from '../../../host/runtime/built-image.ts';
import { findBase } from '../../../host/runtime/distribution/decode.ts';
import { type Image, referenceOf } from '../../../host/runtime/image.ts';
import { publishedOf } from '../../../host/runtime/published.ts';
import {
  labelsOfBuild,
  type StandInBuild,
  standInBaseRepository,
  standInForLabel,
} from '../../../host/runtime/stand-in-labels.ts';
import { placeholderPage } from '../../../images/stand-in/page.ts';
import { makeDirectories } from './copy.ts';
import { layerEntryOf, recordWrites } from './layer-changes.ts';
import { skippedComment } from './skipped-steps.ts';
import type { StageBuilder } from './stage-builder.ts';

/** The simulated programs that would try to run the application's code. */
const interpreter = /^(node|nodejs|npm|npx|yarn|python3?|perl)( |$)/;

/**
 * Returns a page for each folder of a web server that a skipped step would have filled. Returns
 * undefined if the image has no such folder, or starts anything but its base's web server.
 */
function placeholderPages(target: StageBuilder, build: StandInBuild): LayerChanges | undefined {
  const { image, missingFolders } = target;
  const base = baseOf(image);
  if (base === undefined || base.standInFor !== undefined) return undefined;
  const words = [...image.entrypoint, ...image.command];
  const [program = ''] = words.filter((word) => !base.entrypoint.includes(word));
  const isServer = /^(.*\/)?(nginx|httpd(-foreground)?)$/;
  if (!isServer.test(program) || !isServer.test(base.command[0] ?? '')) return undefined;
  const files = target.createFiles();
  const changes = recordWrites(files, () => {
    for (const folder of missingFolders) {
      const path = normalizePath(`${folder}/index.html`);
      // The user's own page stays.
      if (files.read(path) !== base.files[path] || files.stat(folder)?.type === 'file') continue;
      makeDirectories(files, normalizePath(folder));
      files.write(path, placeholderPage(build));
    }
  });
  return Object.keys(changes.entries).length > 0 ? changes : undefined;
}

/** Keeps the accounts and the working directory, and deletes the programs that cannot do their work. */
function changesForStandIn(machine: Machine, image: Image, files: Files): LayerChanges {
  const entries: Record<string, LayerEntry> = {};
  for (const path of ['/etc/passwd', '/etc/group', image.workingDir]) {
    const entry = files.entry(path);
    if (entry !== undefined && path !== '/') entries[path] = layerEntryOf(entry);
  }
  const added = builtImageOf(image).steps.flatMap(({ layer }) => Object.keys(layer?.entries ?? {}));
  const deleted = [...new Set(added)].filter((path) => {
    if (isBuildToolWrapper(path)) return true;
    const name = programIn(image.files[path] ?? '');
    if (name === undefined || (baseOf(image)?.standInFor && path in image.programs)) return false;
    return interpreter.test(name) || !machine.programs.has(name);
  });
  return { entries, deleted };
}

/**
 * Returns the stand-in for a build's target. A web server that lacks only its pages stays real.
 * @param name the full name of the image that it stands for.
 */
export function standInImageOf(target: StageBuilder, build: StandInBuild, name: string): Image {
  const { image, session } = target;
  const { machine } = session.process;
  const registry = publishedOf(machine)?.registry;
  const { steps, config } = builtImageOf(image);
  const pages = placeholderPages(target, build);
  const keepsBase = pages !== undefined || image.standInFor !== undefined;
  const base = keepsBase ? baseOf(image) : registry && findBase(registry, standInBaseRepository);
  // The time of the last step gives the same build the same id.
  const createdAt = historyOf(image).at(-1)?.createdAt ?? 0;
  const inHistory = new Set(target.skippedLines);
  const otherSkips = build.skippedSteps
    .filter((line) => !inHistory.has(line))
    .map((createdBy): ImageStep => ({ createdBy, createdAt, comment: skippedComment }));
  const last: ImageStep = {
    createdBy: `# ${pages ? 'placeholder pages' : 'stand-in'} for the sources ${build.fingerprint}`,
    createdAt,
    comment: 'added by Kubarium',
    layer: createLayer(pages ?? changesForStandIn(machine, image, target.createFiles())),
  };
  const labels = {
    ...config.labels,
    ...labelsOfBuild(build),
    ...(pages === undefined && { [standInForLabel]: name }),
  };
  const losesEntrypoint = !keepsBase && config.entrypoint === baseOf(image)?.entrypoint;
  const built = {
    ...(base && { base: base.origin ?? referenceOf(base) }),
    steps: [...otherSkips, ...steps, last],
    config: { ...config, labels, ...(losesEntrypoint && { entrypoint: [] }) },
  };
  return runnableImage(built, base, image.repository, image.tag);
}
