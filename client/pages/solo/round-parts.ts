/** What a round and its end need, with every mission. The choice is shown without it, and it is loaded meanwhile. */

export { scenarios } from '../../localized/all-missions.ts'
export { forgetRound, resumeRound } from '../../solo/kept-round.ts'
export { Playing } from './playing.tsx'
