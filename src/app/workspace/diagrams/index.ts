import type { DiagramKind } from '../../../worker/protocol.ts';
import ApiRequest from './ApiRequest.svelte';
import { apiRequestMessages, describeApiRequest } from './api-request-messages.ts';
import Config from './Config.svelte';
import { configMessages, describeConfig } from './config-messages.ts';
import { type DiagramDefinition, defineDiagram } from './definition.ts';
import ImageLayers from './ImageLayers.svelte';
import { imageLayersMessages, describeImageLayers } from './image-layers-messages.ts';
import Machine from './Machine.svelte';
import { machineMessages, describeMachine } from './machine-messages.ts';
import RequestPath from './RequestPath.svelte';
import { requestPathMessages, describeRequestPath } from './request-path-messages.ts';
import Scheduling from './Scheduling.svelte';
import { schedulingMessages, describeScheduling } from './scheduling-messages.ts';
import Statechart from './Statechart.svelte';
import { statechartMessages } from './statechart-messages.ts';
import Volume from './Volume.svelte';
import { volumeMessages, describeVolume } from './volume-messages.ts';

export const diagrams: Readonly<Record<DiagramKind, DiagramDefinition>> = {
  config: defineDiagram(Config, configMessages, { describe: describeConfig }),
  'image-layers': defineDiagram(ImageLayers, imageLayersMessages, {
    describe: describeImageLayers,
  }),
  machine: defineDiagram(Machine, machineMessages, { describe: describeMachine }),
  volume: defineDiagram(Volume, volumeMessages, { describe: describeVolume }),
  'request-path': defineDiagram(RequestPath, requestPathMessages, {
    describe: describeRequestPath,
  }),
  'api-request': defineDiagram(ApiRequest, apiRequestMessages, { describe: describeApiRequest }),
  scheduling: defineDiagram(Scheduling, schedulingMessages, {
    describe: describeScheduling,
    isLegend: true,
  }),
  // The drawing has its own text form: see `app/workspace/statecharts`.
  statechart: defineDiagram(Statechart, statechartMessages, {
    describe: () => [],
    isInteractive: true,
  }),
};
