/** A Pod with `spec.nodeName` fits only that node. Upstream: plugins/nodename. */
import { type SchedulerPlugin, rejection } from '../plugin.ts';

const wrongName = rejection(true, "node(s) didn't match the requested node name");

export const nodeName: SchedulerPlugin = {
  name: 'NodeName',
  requeueOn: ['node added'],
  filter: ({ pod: { spec } }) =>
    spec.nodeName ? ({ name }) => (name === spec.nodeName ? undefined : wrongName) : undefined,
};
