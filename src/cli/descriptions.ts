/** The texts of `kubectl explain`. In Node there is no reason to load them lazily. */
import type { Descriptions } from '../api/open-api.ts';
import prose from '../api/schema/descriptions.json' with { type: 'json' };

export const descriptions = (): Descriptions => prose as Descriptions;
