import type { FormName } from '../../lesson/subject/subject.ts';
import type { Form } from './form.ts';
import { cloud } from './forms/cloud/index.ts';
import { compare } from './forms/compare/index.ts';
import { exchange } from './forms/exchange/index.ts';
import { files } from './forms/files/index.ts';
import { labels } from './forms/labels/index.ts';
import { lanes } from './forms/lanes/index.ts';
import { machines } from './forms/machines/index.ts';
import { dns } from './forms/network/dns.ts';
import { outside } from './forms/network/outside.ts';
import { policy } from './forms/network/policy.ts';
import { routes } from './forms/network/routes.ts';
import { traffic } from './forms/network/traffic.ts';
import { objects } from './forms/objects/index.ts';
import { overlay } from './forms/overlay/index.ts';
import { permissions } from './forms/permissions/index.ts';
import { placement } from './forms/placement/index.ts';
import { pod } from './forms/pod/index.ts';
import { queues } from './forms/queues.ts';
import { replicas } from './forms/replicas/index.ts';
import { service } from './forms/service/index.ts';
import { trust } from './forms/trust/index.ts';

/** In the order in which an object's close-up offers them. */
export const forms: Readonly<Record<FormName, Form>> = {
  pod,
  replicas,
  queues,
  service,
  files,
  dns,
  outside,
  routes,
  policy,
  traffic,
  labels,
  exchange,
  trust,
  permissions,
  compare,
  overlay,
  placement,
  cloud,
  machines,
  objects,
  lanes,
};
