/** Lazily loaded bundle with everything that a round and its debrief need, including all missions. */

export { allMissions } from '../../localized/all-missions.ts'
export { deleteSavedRound, resumeRound } from '../../solo/saved-round.ts'
export { SoloBriefing } from './solo-briefing.tsx'
export { SoloRound } from './solo-round.tsx'
