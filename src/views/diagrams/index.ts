import type { DiagramKind } from '../../lesson/lesson.ts';
import type { DiagramForm } from './builder.ts';
import { config } from './config.ts';
import { apiRequest } from './draw-api-request.ts';
import { requestPath } from './draw-request-path.ts';
import { imageLayers } from './image-layers.ts';
import { machine } from './machine.ts';
import { overTime } from './over-time.ts';
import { scheduling } from './scheduling.ts';
import { volume } from './volume.ts';

export type DiagramFormName = Exclude<DiagramKind, 'statechart'>;

/** A selection shows the first that applies to it. */
export const diagramForms: Readonly<Record<DiagramFormName, DiagramForm>> = {
  machine,
  volume,
  config,
  'image-layers': imageLayers,
  'request-path': requestPath,
  'api-request': apiRequest,
  scheduling,
  'over-time': overTime,
};
