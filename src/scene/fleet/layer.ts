/** Draws the zones of hollow nodes. */
import { joinGlyphs, type Layer } from '../layer.ts';
import { drawFigure } from '../overlay/layer.ts';
import './fleet.css';

export const fleetLayer: Layer = {
  name: 'fleet',
  draw: (root, frame) => joinGlyphs(root, 'zone', frame.fleet?.figures ?? [], drawFigure),
};
