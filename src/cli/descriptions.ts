/** The texts of `kubectl explain`. In Node there is no reason to load them lazily. */
export { descriptions } from 'virtual:descriptions';
