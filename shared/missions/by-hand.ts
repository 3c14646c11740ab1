import type { Level } from '../sim/model/types.ts'

/** Whether students handle messages by hand at a level. That takes their time, so fewer customers come. */
export const isByHand = (level: Level): boolean => level === 'L0' || level === 'L1'
