/** `helm uninstall`. */
import { command } from '../command.ts';
import { HelmError, messageOf } from '../errors.ts';
import { boolFlag, stringFlag } from '../flags.ts';
import { connect } from '../release/cluster.ts';
import { hookOptions, waitFlags } from '../release/options.ts';
import { releaseNotFound } from '../release/storage.ts';
import { uninstallRelease } from '../release/uninstall.ts';

export const uninstall = command(
  {
    use: 'uninstall RELEASE_NAME [...]',
    aliases: ['del', 'delete', 'un'],
    short: 'uninstall a release',
    long: "Deletes the objects of a release's last revision, and its history.",
    args: [1, Infinity],
    flags: {
      ...waitFlags,
      cascade: stringFlag('how to delete dependents: "background", "orphan" or "foreground"', {
        default: 'background',
      }),
      description: stringFlag("a note for 'helm history'"),
      'dry-run': boolFlag('simulate a uninstall'),
      'ignore-not-found': boolFlag('succeed even if the release does not exist'),
      'keep-history': boolFlag('keep the revisions, so that a rollback is still possible'),
    },
  },
  function* (helm, names, flags) {
    const { cascade } = flags;
    if (!['background', 'foreground', 'orphan'].includes(cascade)) {
      throw new HelmError(
        `invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`,
      );
    }
    const options = {
      ...hookOptions(helm, flags),
      keepsHistory: flags['keep-history'],
      ignoresNotFound: flags['ignore-not-found'],
      description: flags.description,
      propagationPolicy: cascade.charAt(0).toUpperCase() + cascade.slice(1),
    };
    const cluster = yield* connect(helm);
    for (const name of names) {
      if (flags['dry-run']) {
        try {
          yield* cluster.releases.get(name);
        } catch (error) {
          if (!options.ignoresNotFound || messageOf(error) !== releaseNotFound) throw error;
        }
      }
      const kept = flags['dry-run'] ? [] : yield* uninstallRelease(cluster, name, options);
      const lines = kept.map((info) => `[${info.resource.kind}] ${info.name}\n`).join('');
      if (lines) helm.print(`These resources were kept due to the resource policy:\n${lines}\n`);
      helm.print(`release "${name}" uninstalled\n`);
    }
  },
);
