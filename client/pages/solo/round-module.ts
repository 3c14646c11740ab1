/** Lazily loaded bundle with everything that a round and its debrief need, apart from the mission. */

export { deleteSavedRound, resumeRound } from '../../solo/saved-round.ts'
export { SoloBriefing } from './solo-briefing.tsx'
export { SoloRound } from './solo-round.tsx'
