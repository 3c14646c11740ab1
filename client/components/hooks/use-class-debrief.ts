// What a class discusses after a round, which is the same on every page. The hooks return `pending` while there are no
// recordings or they are being analysed.

import type { StorySubject } from '#shared/classroom/session/slides.ts'
import type { ChosenCause } from '#shared/review/debrief/cause/choose.ts'
import type { StoryFrame } from '#shared/review/story/class-stories.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ClassDebrief, ClassRecordings } from '../../model/class-debrief.ts'
import { useLoaded } from './use-loaded.ts'

function useClassDebrief<Value>(
  mission: Mission | undefined,
  recordings: ClassRecordings,
  select: (debrief: ClassDebrief) => Promise<Value>,
  subject?: StorySubject,
): Value | 'pending' {
  const key = [...recordings.ids, subject].join()
  const loaded = useLoaded(async () => {
    if (mission === undefined || recordings.ids.length === 0) return null
    // Imported on demand, because it needs the simulation.
    const { loadClassDebrief } = await import('../../model/class-debrief.ts')
    return { value: await select(loadClassDebrief(mission, recordings)) }
  }, [mission, key])
  return loaded === null ? 'pending' : loaded.value
}

/** Returns the cause to vote on, or null if there is none. */
export const useChosenCause = (
  mission: Mission | undefined,
  recordings: ClassRecordings,
): ChosenCause | 'pending' | null => useClassDebrief(mission, recordings, debrief => debrief.cause)

/** Returns the frames of a story, one for each press of Space. */
export const useStoryFrames = (
  mission: Mission | undefined,
  recordings: ClassRecordings,
  subject: StorySubject = 'cause',
): readonly StoryFrame[] | 'pending' =>
  useClassDebrief(mission, recordings, debrief => debrief.framesOf(subject), subject)
