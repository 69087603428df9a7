import type { DiagramKind } from '../../lesson/lesson.ts';
import { apiRequest } from './api-request.ts';
import type { DiagramBuilder } from './builder.ts';
import { config } from './config.ts';
import { imageLayers } from './image-layers.ts';
import { machine } from './machine.ts';
import { requestPath } from './request-path.ts';
import { scheduling } from './scheduling.ts';
import { statechart } from './statechart.ts';
import { volume } from './volume.ts';

/** The builders. A selection shows the first diagram that applies to it. */
export const builders: Readonly<Record<DiagramKind, DiagramBuilder<unknown>>> = {
  machine,
  volume,
  config,
  'image-layers': imageLayers,
  'request-path': requestPath,
  'api-request': apiRequest,
  scheduling,
  statechart,
};
