/** The syntax of faults, for the page. Unlike for-lessons.ts, the first picture does not load it. */
export { faultForms, parseFault } from '../world/inputs/parse-fault.ts';
