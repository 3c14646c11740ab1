import { loadAllMissions } from './missions.ts'

/** All missions, for pages that offer a choice of them. */
export const allMissions = await loadAllMissions()
