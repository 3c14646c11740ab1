/** Lazily loaded bundle with everything that a round and its debrief need, including all missions. */

export { allMissions } from '../../localized/all-missions.ts'
export { forgetRound, resumeRound } from '../../solo/kept-round.ts'
export { Playing } from './playing.tsx'
