/** Draws a Service's card: its kind and type, its name and ports, and its ClusterIP on the rim. */
import type { ServiceGlyph } from '../frame.ts';
import { round } from '../geometry.ts';
import type { Layer } from '../layer.ts';
import { join, part, say, set } from '../layer.ts';
import { MONO_11, fit, fullest, withRoom } from '../text.ts';

export const services: Layer = {
  name: 'services',
  draw: (root, frame) => join(root, 'service', frame.services, drawService),
};

function drawService(g: SVGGElement, { box, service, hue }: ServiceGlyph): void {
  set(g, {
    transform: `translate(${round(box.x)},${round(box.y)})`,
    'data-hue': hue,
    'data-state': service.endpoints.length > 0 ? 'serving' : 'empty',
  });
  set(part(g, 'rect', 'back'), { width: round(box.width), height: box.height, rx: 20 });
  const middle = box.height / 2;
  set(part(g, 'circle', 'ring'), { cx: middle, cy: middle, r: 13 });
  set(part(g, 'circle', 'bands'), { cx: middle, cy: middle, r: 13 });
  const room = box.width - 48;
  const kind = part(g, 'text', 'kind');
  // In a low float the address on its rim would touch the name.
  const lift = box.height < 40 ? 2.5 : 0;
  set(kind, { x: 42, y: 14 - lift / 2 });
  say(kind, fullest([`Service · ${service.type}`, `Service ${service.type}`, 'Service'], room + 2));
  const name = part(g, 'text', 'name');
  set(name, { x: 42, y: 28 - lift });
  const called = fit(withRoom(service), room, MONO_11 + 0.6);
  say(name, called);
  const start = called.length * (MONO_11 + 0.6) + 6;
  const ports = part(g, 'text', 'ports');
  set(ports, { x: round(42 + start), y: 28 - lift });
  const [first = ''] = service.ports;
  // `80:30080/TCP`, `80:30080`, and at last the node port alone.
  const ways = [
    service.ports.join(', '),
    first,
    first.replace(/\/.*/, ''),
    /:\d+/.exec(first)?.[0],
  ];
  say(ports, fullest([...ways.filter((way) => way !== undefined), ''], room - start));
  const address = service.clusterIP;
  const width = address.length * MONO_11 + 10;
  set(part(g, 'rect', 'knock'), {
    x: round((box.width - width) / 2),
    y: box.height - 7,
    width: round(width),
    height: 14,
    rx: 5,
  });
  const ip = part(g, 'text', 'ip');
  set(ip, { x: round(box.width / 2), y: box.height + 4 });
  say(ip, address);
}
