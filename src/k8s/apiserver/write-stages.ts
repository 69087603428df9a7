/** Runs admission and validation for a write, in the order that the request's statechart gives. */
import type { ApiObject } from '../../api/object.ts';
import { type ChartPort, type Coroutine, assert } from '../../kernel/index.ts';
import { type AdmissionAttributes, runAdmission, runValidation } from './admission/index.ts';
import { type RequestEffect, requestChart } from './request-chart.ts';
import type { RequestStages } from './request-context.ts';

/** Completes an object after mutating admission and returns it. Throws if it is invalid. */
export type Validate = (admitted: ApiObject) => Coroutine<ApiObject>;

/** Takes a new or changed object up to storage, and returns it as it is to be stored. */
export function* admitWrite(
  attributes: AdmissionAttributes,
  validate: Validate,
): Coroutine<ApiObject> {
  const { context, resource, operation, subresource = '', previous, options } = attributes;
  const { stages } = context;
  let object = attributes.object as ApiObject;
  begin(stages, 'admit');
  while (stages.value !== 'writing.storing') {
    if (stages.value === 'writing.mutating') {
      object = yield* runAdmission(attributes);
      advance(stages, 'mutated');
    } else if (stages.value === 'writing.validating') {
      object = yield* validate(object);
      advance(stages, 'valid');
    } else {
      // Written field by field, because a spread costs 1% of a large rollout.
      yield* runValidation({
        context,
        resource,
        operation,
        subresource,
        object,
        previous,
        options,
      });
      advance(stages, 'admitted');
    }
  }
  return object;
}

/** Takes a deletion or an eviction up to storage. It has no object to change or to validate. */
export function* admitRemoval(attributes: AdmissionAttributes): Coroutine {
  const { stages } = attributes.context;
  begin(stages, 'admitRemoval');
  yield* runValidation(attributes);
  advance(stages, 'admitted');
}

/** Starts a write. After a conflict, or for the next object of a collection, it is another try. */
function begin(stages: RequestStages, type: 'admit' | 'admitRemoval'): void {
  if (stages.value !== 'handling') advance(stages, 'retry');
  advance(stages, type);
}

function advance(stages: RequestStages, type: Parameters<RequestStages['send']>[0]['type']): void {
  assert(stages.send({ type }), 'a request cannot take this step:', stages.value, type);
}

const noPort: ChartPort<RequestEffect> = { arm() {}, disarm() {}, effect() {} };

/** Returns the stages of the server's own write, which needs no authentication and is not shown. */
export function loopbackStages(): RequestStages {
  const live = { value: 'handling', context: {} };
  return {
    get value() {
      return live.value;
    },
    send: (event) => requestChart.send(live, event, noPort),
  };
}
