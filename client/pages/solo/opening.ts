import { signal } from '@preact/signals'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import { followed } from '../../components/course/followed.ts'
import { keptPractised } from '../../link/storage/course.ts'
import { keptInTab } from '../../link/storage/tab.ts'
import { stopOf, stops } from '../../localized/course.ts'
import { loadMission } from '../../localized/missions.ts'
import { nextStop } from '../../model/course/ready-courses.ts'
import type { Progress } from '../../model/course/ready-courses.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type * as Rounds from './round-parts.ts'

/** What the page of practice loads, and when: one mission before it opens, and the rest behind the choice. */

/** Null until it is loaded: whoever draws with it is drawn anew then. */
export const rounds = signal<typeof Rounds | null>(null)

export async function loadRounds(): Promise<void> {
  rounds.value = await import('./round-parts.ts')
}

/** How far this browser has come. */
export const progressHere = (): Progress => ({ course: followed.value, played: keptPractised() })

/**
 * Loads what the page opens with, and gives the mission that it offers: the one that its address names, or else the
 * next of the course. Rejects when the network fails.
 */
export async function loadOpening(): Promise<Scenario> {
  const asked = stopOf(new URLSearchParams(location.search).get('mission') ?? '')
  const stop = asked ?? nextStop(stops, progressHere()) ?? stops[0]
  // A round that this tab has kept is taken up at once.
  const [mission] = await Promise.all([loadMission(stop?.id ?? ''), keptInTab('practice') !== null && loadRounds()])
  assert(mission !== null, 'the course has a mission')
  return mission
}
