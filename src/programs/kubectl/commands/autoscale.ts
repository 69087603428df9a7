/** `kubectl autoscale`. */
import type { JsonObject } from '../../../lib/json.ts';
import { command } from '../command.ts';
import { cmdError, throwIfErrors } from '../errors.ts';
import {
  builtInResource,
  createAndPrint,
  explicitNamespace,
  metadata,
  buildObject,
} from '../generate.ts';
import { autoscaleHelp } from '../help/autoscale.ts';
import { requireFlags } from '../pairs.ts';
import { fetchAll } from '../targets.ts';

// oxlint-disable-next-line require-yield -- a text only

export const autoscalers = builtInResource(
  'autoscaling/v2',
  'HorizontalPodAutoscaler',
  'horizontalpodautoscalers',
);

export const autoscale = command(autoscaleHelp, function* (context, { args }, flags) {
  requireFlags(flags, 'max');
  if (flags.max < 1)
    throw cmdError(`--max=MAXPODS is required and must be at least 1, max: ${flags.max}`);
  if (flags.max < flags.min) {
    throw cmdError(
      `--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${flags.max}, min: ${flags.min}`,
    );
  }
  const { infos, errors } = yield* fetchAll(context, {
    args,
    filenames: flags.filename,
    isRecursive: flags.recursive,
    kustomize: flags.kustomize,
  });
  throwIfErrors(errors);
  for (const { resource, name } of infos) {
    if (!resource.subresources.includes('scale')) {
      const { group, version, plural, kind } = resource;
      const why = resource.subresources.includes('scale')
        ? ''
        : ': could not find scale subresource for ' +
          `${group}/${version}, Resource=${plural} in discovery information`;
      throw cmdError(`cannot autoscale a ${kind}${why}`);
    }
    const apiVersion =
      resource.group === '' ? resource.version : `${resource.group}/${resource.version}`;
    const metrics: readonly JsonObject[] =
      flags['cpu-percent'] < 0
        ? []
        : [
            {
              type: 'Resource',
              resource: {
                name: 'cpu',
                target: { type: 'Utilization', averageUtilization: flags['cpu-percent'] },
              },
            },
          ];
    yield* createAndPrint(context, {
      resource: autoscalers,
      help: autoscaleHelp,
      flags,
      fieldManager: 'kubectl-autoscale',
      done: 'autoscaled',
      object: buildObject(autoscalers, {
        metadata: metadata(flags.name || name, explicitNamespace(context)),
        spec: {
          scaleTargetRef: { kind: resource.kind, name, apiVersion },
          ...(flags.min > 0 ? { minReplicas: flags.min } : {}),
          maxReplicas: flags.max,
          ...(metrics.length === 0 ? {} : { metrics }),
        },
        status: { desiredReplicas: 0, currentMetrics: null },
      }),
    });
  }
});
