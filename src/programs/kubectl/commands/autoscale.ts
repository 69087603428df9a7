/** `kubectl autoscale`. */
import type { JsonObject } from '../../../lib/json.ts';
import { command, type FlagsOf } from '../command.ts';
import { cmdError, throwIfErrors, ServerError, bareMessage } from '../errors.ts';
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
import type { Context } from '../context.ts';
import type { Coroutine } from '../../../kernel/index.ts';
import { canonicalQuantity, quantityProblem } from '../../../api/quantity.ts';

type AutoscaleFlags = FlagsOf<(typeof autoscaleHelp)['flags']>;

const autoscalers = builtInResource(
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
  const metrics = metricsOf(context, flags);
  // The real base release omits the namespace too, but stored sessions have files with it.
  const hasNamespace =
    context.has('autoscaleSetsNamespace') || !context.has('autoscaleTargetFlags');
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
    const object = buildObject(autoscalers, {
      metadata: metadata(flags.name || name, hasNamespace ? explicitNamespace(context) : {}),
      spec: {
        scaleTargetRef: { kind: resource.kind, name, apiVersion },
        ...(flags.min > 0 ? { minReplicas: flags.min } : {}),
        maxReplicas: flags.max,
        ...(metrics.length === 0 ? {} : { metrics }),
      },
      status: { desiredReplicas: 0, currentMetrics: null },
    });
    yield* createAutoscaler(context, object, flags);
  }
});

function* createAutoscaler(context: Context, object: JsonObject, flags: AutoscaleFlags): Coroutine {
  try {
    yield* createAndPrint(context, {
      resource: autoscalers,
      help: autoscaleHelp,
      flags,
      fieldManager: 'kubectl-autoscale',
      done: 'autoscaled',
      object,
    });
  } catch (error) {
    if (!(error instanceof ServerError) || !context.has('autoscaleTargetFlags')) throw error;
    // The real kubectl retries with autoscaling/v1. If it cannot, it loses the server's error.
    if (flags.memory === '' && flags.cpu.endsWith('%')) throw error;
    throw cmdError(
      'failed to create autoscaling/v2 HPA and the configuration is incompatible with ' +
        `autoscaling/v1: ${flags.cpu === '' ? 'empty input' : '%!w(<nil>)'}\n` +
        `kubarium: kubectl hides the API server's error: ${bareMessage(error)}`,
    );
  }
}

/** The unit of a target that is a plain number. */
const defaultUnits = { cpu: 'm', memory: 'Mi' } as const;

type ResourceName = keyof typeof defaultUnits;

function metricsOf(context: Context, flags: AutoscaleFlags): readonly JsonObject[] {
  const percent = flags['cpu-percent'];
  const hasPercent = context.has('autoscaleTargetFlags') ? percent > 0 : percent >= 0;
  if (hasPercent && flags.cpu !== '')
    throw cmdError('--cpu-percent and --cpu are mutually exclusive');
  const targets = { cpu: hasPercent ? `${percent}%` : flags.cpu, memory: flags.memory };
  return (['cpu', 'memory'] as const)
    .filter((name) => targets[name] !== '')
    .map((name) => ({
      type: 'Resource',
      resource: { name, target: parseTarget(name, targets[name].trim()) },
    }));
}

/** Parses `50%` as a utilization, and `500m` or `500` as an average value. */
function parseTarget(name: ResourceName, text: string): JsonObject {
  if (text === '') throw cmdError('empty input');
  if (text.endsWith('%')) {
    const digits = text.slice(0, -1);
    if (!/^\+?\d+$/.test(digits) || Number(digits) >= 2 ** 31)
      throw cmdError(`invalid percentage value: ${digits}`);
    return { type: 'Utilization', averageUtilization: Number(digits) };
  }
  const quantity = Number.isNaN(Number(text)) ? text : `${Number(text)}${defaultUnits[name]}`;
  if (quantityProblem(quantity) !== undefined)
    throw cmdError(`invalid resource ${name} value: ${text}`);
  return { type: 'AverageValue', averageValue: canonicalQuantity(quantity) };
}
