import { expect, it } from 'vitest';
import type { JsonObject } from '../../../lib/json.ts';
import { readinessOf } from './readiness.ts';

it.each<[string, JsonObject, string]>([
  ['Deployment', {}, 'Replicas: 0/1'],
  ['Deployment', { spec: { paused: true } }, 'Resource is current'],
  ['StatefulSet', { status: { replicas: 3, readyReplicas: 3 } }, 'Pending termination: 2'],
  ['Job', { status: { conditions: {} } }, 'Job not started'],
  ['Widget', { status: { conditions: [null, { type: 'Ready', message: 'soon' }] } }, 'soon'],
])('the %s %j reports "%s"', (kind, object, message) => {
  expect(readinessOf(kind, object).message).toBe(message);
});
