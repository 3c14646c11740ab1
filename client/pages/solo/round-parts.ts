/** Lazily loaded bundle with everything that a round and its debrief need, including all missions. */

export { allMissions } from '../../localized/all-missions.ts'
export { deleteSavedRound, resumeRound } from '../../solo/kept-round.ts'
export { SoloRound } from './playing.tsx'
