import type { DiagramKind } from '../../../worker/protocol.ts';
import ApiRequest from './ApiRequest.svelte';
import { apiRequestMessages } from './api-request-messages.ts';
import Autoscaler from './Autoscaler.svelte';
import { autoscalerMessages } from './autoscaler-messages.ts';
import Config from './Config.svelte';
import { configMessages } from './config-messages.ts';
import { type DiagramDefinition, defineDiagram } from './definition.ts';
import ImageLayers from './ImageLayers.svelte';
import { imageLayersMessages } from './image-layers-messages.ts';
import Machine from './Machine.svelte';
import { machineMessages } from './machine-messages.ts';
import Probes from './Probes.svelte';
import { probesMessages } from './probes-messages.ts';
import RequestPath from './RequestPath.svelte';
import { requestPathMessages } from './request-path-messages.ts';
import Scheduling from './Scheduling.svelte';
import { schedulingMessages } from './scheduling-messages.ts';
import Statechart from './Statechart.svelte';
import { statechartMessages } from './statechart-messages.ts';
import Volume from './Volume.svelte';
import { volumeMessages } from './volume-messages.ts';

export const diagrams: Readonly<Record<DiagramKind, DiagramDefinition>> = {
  autoscaler: defineDiagram(Autoscaler, autoscalerMessages),
  config: defineDiagram(Config, configMessages),
  'image-layers': defineDiagram(ImageLayers, imageLayersMessages),
  machine: defineDiagram(Machine, machineMessages),
  probes: defineDiagram(Probes, probesMessages),
  volume: defineDiagram(Volume, volumeMessages),
  'request-path': defineDiagram(RequestPath, requestPathMessages),
  'api-request': defineDiagram(ApiRequest, apiRequestMessages),
  scheduling: defineDiagram(Scheduling, schedulingMessages),
  statechart: defineDiagram(Statechart, statechartMessages),
};
