/** The missions to which `MISSIONS` limits a run, or null if it is not set. */
export const NAMED_MISSIONS = process.env['MISSIONS'] ? process.env['MISSIONS'].split(',') : null
