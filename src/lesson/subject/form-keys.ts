import { cloud } from './forms/cloud.ts';
import { compare } from './forms/compare.ts';
import { exchange } from './forms/exchange.ts';
import { files } from './forms/files.ts';
import { labels } from './forms/labels.ts';
import { lanes } from './forms/lanes.ts';
import { machines } from './forms/machines.ts';
import { dns, outside, policy, routes, traffic } from './forms/network.ts';
import { objects } from './forms/objects.ts';
import { overlay } from './forms/overlay.ts';
import { permissions } from './forms/permissions.ts';
import { placement } from './forms/placement.ts';
import { pod } from './forms/pod.ts';
import { queues } from './forms/queues.ts';
import { replicas } from './forms/replicas.ts';
import { service } from './forms/service.ts';
import { trust } from './forms/trust.ts';
import type { FormKeys, FormName } from './subject.ts';

export const formKeys: Readonly<Record<FormName, FormKeys>> = {
  objects,
  placement,
  pod,
  machines,
  labels,
  exchange,
  lanes,
  trust,
  permissions,
  compare,
  queues,
  replicas,
  service,
  files,
  dns,
  outside,
  routes,
  policy,
  traffic,
  cloud,
  overlay,
};
