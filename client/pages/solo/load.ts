// Staged loading for the solo page: one mission before the first render, and everything else during setup.

import { signal } from '@preact/signals'
import type { Mission } from '#shared/sim/model/mission.ts'
import { loadPractisedMissions } from '../../link/storage/course.ts'
import { getTabItem } from '../../link/storage/tab-storage.ts'
import { findCourseEntry, courseEntries } from '../../localized/course.ts'
import { loadMission } from '../../localized/missions.ts'
import { nextMission } from '../../model/course/progress.ts'
import type { CourseProgress } from '../../model/course/progress.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type * as Rounds from './round-module.ts'

/** The lazily loaded code for playing a round. Null until loaded. Components that read it re-render when it arrives. */
export const roundModule = signal<typeof Rounds | null>(null)

export async function loadRoundModule(): Promise<void> {
  roundModule.value = await import('./round-module.ts')
}

/** Returns the course progress stored in this browser. */
export function localProgress(): CourseProgress {
  const bestStars = loadPractisedMissions()
  return { played: new Set(bestStars.keys()), bestStars }
}

/** Loads the mission named in the URL, or else the next one in the course. Rejects if a file is missing. */
export async function loadInitialMission(): Promise<Mission> {
  const requested = findCourseEntry(new URLSearchParams(location.search).get('mission') ?? '')
  const entry = requested ?? nextMission(courseEntries, localProgress()) ?? courseEntries[0]
  // A round saved in this tab resumes immediately, so it needs the round module now.
  const [mission] = await Promise.all([
    loadMission(entry?.id ?? ''),
    getTabItem('practice') !== null && loadRoundModule(),
  ])
  assert(mission !== null, 'the course has a mission')
  return mission
}
