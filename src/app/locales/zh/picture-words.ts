import { messages as common } from './picture-all-forms.ts';
import { messages as cloud } from './picture-cloud.ts';
import { messages as compare } from './picture-compare.ts';
import { messages as diagrams } from './picture-diagrams.ts';
import { messages as exchange } from './picture-exchange.ts';
import { messages as files } from './picture-files.ts';
import { messages as labels } from './picture-labels.ts';
import { messages as machines } from './picture-machines.ts';
import { messages as network } from './picture-network.ts';
import { messages as objects } from './picture-objects.ts';
import { messages as overlay } from './picture-overlay.ts';
import { messages as permissions } from './picture-permissions.ts';
import { messages as placement } from './picture-placement.ts';
import { messages as pod } from './picture-pod.ts';
import { messages as queues } from './picture-queues.ts';
import { messages as replicas } from './picture-replicas.ts';
import { messages as service } from './picture-service.ts';
import { messages as time } from './picture-time.ts';
import { messages as tracks } from './picture-tracks.ts';
import { messages as trust } from './picture-trust.ts';

export const messages = {
  common,
  compare,
  diagrams,
  objects,
  placement,
  pod,
  machines,
  labels,
  exchange,
  tracks,
  time,
  trust,
  permissions,
  queues,
  replicas,
  service,
  files,
  network,
  overlay,
  cloud,
};
